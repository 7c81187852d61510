# Why is Kafka fast?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: why is Kafka fast, batching, batch.size, producer throughput, throughput tuning, performance, sequential I/O
# keywords: append-only log, request overhead, page cache, zero copy, sendfile, random access
name: "Five reasons make Kafka fast: batching, compression, zero copy, the page cache and sequential I/O"
about: |
  A producer sends as fast as it can, and reaches about 370,000 records/s. Each variant turns off one reason. Without
  batching, each record needs a request, and the producer reaches about 4,000/s. Without compression, the link carries
  more bytes, and it reaches about 145,000/s. The other three variants are thought experiments. Without zero copy, the
  network thread is three times as busy, but it is not the limit here. Without the page cache, each append and each
  fetch waits for the disk: about 150,000/s. If each batch also costs a seek (random access), it is about 17,000/s.
start: warm
duration: 1s
settle: 0s
cluster:
  brokers: 1
  network: { bandwidth: 1Gbit/s }
  disk: { throughput: 150MB/s, seek: 8ms }
  config: { num.network.threads: 1, offsets.topic.replication.factor: 1 }
topics: { clicks: {} }
producers:
  bulk:
    topic: clicks
    rate: max
    value.size: 500B
    payload: json
    config: { batch.size: 131072, compression.type: snappy }
consumers:
  stats:
    assign: [clicks-0]
    commit: none
    config: { fetch.min.bytes: 1000000 }
variants:
  kafka: {}
  no-batches: { producers.bulk.config.batch.size: 0 }
  no-compression: { producers.bulk.config.compression.type: none }
  no-zero-copy: { cluster.host.zero.copy: false }
  no-page-cache: { cluster.host.page.cache: 0B }
  random-access: { cluster.host.page.cache: 0B, cluster.disk.access: random }
expect:
  - kafka: [throughput(bulk) between 340000/s and 410000/s, read_from_disk() == 0, network_threads_busy(broker 1) < 2%]
  - no-batches: throughput(bulk) between 3600/s and 4400/s
  - no-compression: throughput(bulk) between 130000/s and 160000/s
  - no-zero-copy: network_threads_busy(broker 1) > 4.5%
  - no-page-cache: [throughput(bulk) between 130000/s and 175000/s, read_from_cache() == 0]
  - random-access: [throughput(bulk) between 14000/s and 20000/s, bottleneck() == disk]
show:
  - throughput, records/s: throughput(bulk)
  - network thread busy: network_threads_busy(broker 1)
  - bytes read from disk: read_from_disk()
plots: [values]
ask:
  - question: >-
      A producer sends small records as fast as it can, and a consumer reads them. How much lower is the throughput with
      batch.size=0 than with batches of 128 KiB?
    variant: no-batches
    answers:
      - at most a few times lower: throughput(bulk) > 80000/s
      - five to ten times lower: throughput(bulk) between 30000/s and 80000/s
      - over thirty times lower: throughput(bulk) < 10000/s
    overlooked: Each request costs a round trip to the broker, whether it carries one record or hundreds.
    next: What is the cost of larger batches?
    next.answer: >-
      Larger batches need more producer memory, because each partition has its own batch. At low traffic, they fill only
      with a higher linger.ms, which adds latency. A producer crash also loses more unsent records.
