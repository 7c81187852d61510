name: one TLS connection carries at most 455 MB/s, and sendfile fills 10 Gbit/s with 15 % of a thread
duration: 2s
settle: 0s
cluster: { brokers: 1, config: { num.network.threads: 1, offsets.topic.replication.factor: 1 } }
topics: { t: { preload: { records: 5000, value.size: 1MB } } }
consumers:
  g:
    assign: [t-0]
    commit: none
    start: 0s
    config: { auto.offset.reset: earliest, max.partition.fetch.bytes: 30000000 }
variants:
  plaintext: {}
  copy: { cluster.host.zero.copy: false }
  tls: { consumers.g.config.security.protocol: SSL }
  sasl: { consumers.g.config.security.protocol: SASL_PLAINTEXT }
expect:
  - plaintext: [fetch_mb_per_s() > 1150, network_threads_busy(broker 1) between 13% and 16%, bottleneck() == link]
  - sasl: [fetch_mb_per_s() > 1150, network_threads_busy(broker 1) between 13% and 16%]
  - copy: network_threads_busy(broker 1) between 75% and 87%
  - tls: [fetch_mb_per_s() between 430 and 475, bottleneck() == network_thread]
  - read_from_disk() == 0
  - read_from_cache() > 800MB
