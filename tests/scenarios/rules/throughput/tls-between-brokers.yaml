name: TLS between brokers costs the leader's network thread 2.2 ns for each replicated byte
duration: 5s
settle: 0s
cluster: { config: { num.network.threads: 1 } }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 500/s, value.size: 100KB } }
variants:
  plaintext: {}
  tls: { cluster.config.security.inter.broker.protocol: SSL }
expect:
  - plaintext: network_threads_busy(broker 1) < 5%
  - tls: network_threads_busy(broker 1) between 22% and 27%
  - bottleneck() == none
