# Does a slow consumer slow down the broker, the producers or other consumers?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: slow consumer impact on broker, page cache miss, cold reads, catch-up reads, noisy neighbor
# keywords: backpressure from consumer to producer, historical reads, backfill raises produce latency, disk I/O
name: A slow consumer barely affects the broker; reading old data from disk does
about: |
  Hardly. Consumers pull records, and the broker pushes nothing. A slow consumer only builds up lag, and Kafka applies
  no backpressure to producers. That changes when a consumer reads a lot of old data that is no longer in the page
  cache. Each fetch then occupies the disk and a network thread, and other clients that share them must wait. Here the
  producer's latency rises sharply when a new consumer reads the topic from the beginning.
start: warm
duration: 20s
settle: 0s
cluster: { config: { num.network.threads: 1 }, host: { page.cache: 32MiB }, disk: { throughput: 100MB/s } }
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 400/s, value.size: 25KB }
consumers:
  billing: { topics: [orders] }
  audit: { topics: [orders], config: { auto.offset.reset: earliest } }
variants:
  quick: {}
  slow: { consumers.audit.process: 25ms }
  from-the-disk: { consumers.audit.start: 13s }
expect:
  - quick: latency(checkout, p99) < 20ms
  - slow: latency(checkout, p99) < 20ms
  - slow: first_delivery(audit, p99) > 1s
  - from-the-disk: latency(checkout, max) > 100ms
ask:
  - question: One consumer of a topic is ten times too slow. What does the producer notice?
    variant: slow
    answers:
      - its sends fail when the queue is full: failed(checkout) > 0
      - practically nothing:
          - latency(checkout, p99) < 20ms
          - failed(checkout) == 0
      - it is throttled until the consumer catches up: latency(checkout, p99) > 100ms
    overlooked: Consumers pull records, so a slow consumer only falls behind.
    next: When does a lagging consumer affect other clients?
    next.answer: >-
      A lagging consumer affects other clients when it reads old data that is no longer in the page cache. Its fetches
      then occupy the disk and a network thread, so other requests wait. A consumer quota limits this effect.
plots: [latency]
