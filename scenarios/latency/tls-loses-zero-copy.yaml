# How much throughput does TLS cost?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: TLS, SSL, encryption in transit, security.protocol, zero copy, sendfile, TLS overhead, network threads
name: TLS loses zero copy, but it lowers the throughput only when a network thread is saturated
about: |
  ABOUT
duration: 5s
settle: 0s
cluster:
  brokers: 1
  config: { num.network.threads: 1, offsets.topic.replication.factor: 1, group.initial.rebalance.delay.ms: 0 }
topics: { video: { partitions: 3 } }
producers:
  camera: { topic: video, rate: 1000/s, value.size: 250KB, config: { batch.size: 1000000 } }
consumers:
  archive: { topics: [video], start: 0s, config: { auto.offset.reset: earliest } }
  preview: { topics: [video], start: 0s, config: { auto.offset.reset: earliest } }
  search: { topics: [video], start: 0s, config: { auto.offset.reset: earliest } }
variants:
  plaintext: {}
  tls:
    consumers.archive.config.security.protocol: SSL
    consumers.preview.config.security.protocol: SSL
    consumers.search.config.security.protocol: SSL
  tls-for-one: { consumers.archive.config.security.protocol: SSL }
expect:
  - lost() == 0
show:
  - sent to consumers, MB/s: fetch_mb_per_s()
  - network thread busy: network_threads_busy(broker 1)
ask:
  - question: >-
      A broker with one network thread sends 750 MB/s to three consumers in plaintext, and its link has room for more.
      What happens when all three consumers use TLS?
    variant: tls
    answers:
      - nothing changes, because the network card encrypts: fetch_mb_per_s() > 700
      - the link is saturated, because encrypted records are larger: bottleneck() == link
      - the network thread is saturated, and the throughput falls: bottleneck() == network_thread
    overlooked: With TLS, the broker reads each byte into its own memory and encrypts it for each consumer.
    next: Would more network threads help, and how many of them can one connection use?
