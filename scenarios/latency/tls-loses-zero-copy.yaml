# How much throughput does TLS cost?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: TLS, SSL, encryption in transit, security.protocol, zero copy, sendfile, TLS overhead, network threads
name: TLS loses zero copy, but it lowers the throughput only when a network thread is saturated
about: |
  In plaintext, the broker passes records from the page cache to the socket with sendfile. With TLS, its network thread
  reads and encrypts each byte for each consumer, which takes about 2.2 ns. Here three consumers read 250 MB/s each.
  If one of them uses TLS, the network thread is busier, but the throughput stays the same. If all three use it, the
  thread is saturated at about 450 MB/s, and the producer's requests also wait for it.
start: warm
duration: 2s
settle: 0s
cluster:
  brokers: 1
  config: { num.network.threads: 1, offsets.topic.replication.factor: 1 }
topics: { video: { partitions: 3 } }
producers:
  camera: { topic: video, rate: 1000/s, value.size: 250KB, config: { batch.size: 1000000 } }
consumers:
  archive: { topics: [video] }
  preview: { topics: [video] }
  search: { topics: [video] }
variants:
  plaintext: {}
  tls:
    consumers.archive.config.security.protocol: SSL
    consumers.preview.config.security.protocol: SSL
    consumers.search.config.security.protocol: SSL
  tls-for-one: { consumers.archive.config.security.protocol: SSL }
expect:
  - plaintext: [fetch_mb_per_s() > 700, network_threads_busy(broker 1) < 20%]
  - tls: [fetch_mb_per_s() between 420 and 470, bottleneck() == network_thread]
  - tls-for-one: [fetch_mb_per_s() > 700, network_threads_busy(broker 1) between 50% and 80%]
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
    next.answer: >-
      Yes, if the load comes from several connections, as with these three consumers. Each connection is handled by
      exactly one network thread. More threads (num.network.threads) therefore do not make a single connection faster.
plots:
  - MB/s sent to consumers: fetch_mb_per_s()
  - Network thread busy: network_threads_busy(broker 1)
