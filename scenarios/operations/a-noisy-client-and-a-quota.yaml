# How do I protect a cluster from one client that sends too much?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: noisy neighbour, noisy neighbor, client quota, producer_byte_rate, multi-tenancy, rate limiting, KIP-13
# keywords: throttling, throttle time, produce-throttle-time, KIP-219
name: A quota slows a noisy producer down, and the other clients recover
about: |
  A backfill offers 10 MB/s to a broker whose disk writes 6 MB/s and flushes every batch. The small writes of checkout
  wait behind those of the backfill. With a quota of 1 MB/s, the broker throttles the backfill, but it rejects no
  record. It stores each request and then mutes the connection, until the rate is back at the quota. The backfill's
  buffer fills, and its send() blocks. The rate is measured over at least 10 s, so bursts of 10 MB still pass at full
  speed. The quota therefore improves the median latency of checkout, but not its worst latency.
start: warm
duration: 30s
settle: 0s
cluster: { brokers: 1, disk: { throughput: 6MB/s }, config: { log.flush.interval.messages: 1 } }
topics: { orders: {}, archive: {} }
producers:
  checkout: { topic: orders, rate: 20/s }
  backfill: { topic: archive, rate: 50/s, value.size: 200KB, start: 1s, config: { buffer.memory: 4000000 } }
timeline:
  - { id: limit, at: 0s, quota: backfill, producer_byte_rate: 1MB/s }
variants:
  no-quota: { timeline.limit: { producer_byte_rate: none } }
  quota: {}
show:
  - median produce latency of the other producer: latency(checkout, p50)
  - longest throttle time of the noisy producer: throttled(backfill, max)
  - bytes that the noisy producer wrote: size(archive-0)
expect:
  - failed() == 0
  - not_taken(backfill) > 0
  - throttled(checkout, max) == 0s
  - no-quota: ["latency(checkout, p50) > 15ms"]
  - quota: ["latency(checkout, p50) < 15ms", "latency(backfill, throttled, mean) > 1s", size(archive-0) < 40MB]
ask:
  - question: A producer offers 10 MB/s, and you give it a quota of 1 MB/s. What does its application notice?
    until: limit
    variant: quota
    answers:
      - acknowledgements take seconds and send() blocks: blocked(backfill, max) > 100ms
      - nine of ten records fail with a quota error: failed(backfill) > 0
      - nothing, because the broker drops the excess records: lost(backfill) > 0
    overlooked: A byte rate quota only delays a client. An error follows only if one of the client's timeouts expires.
    next: The quota applies to each broker. How much can the producer send to a topic with leaders on three brokers?
    next.answer: >-
      The producer can send up to 3 MB/s in total, if its records are spread evenly over the three leaders. Each broker
      measures and enforces the 1 MB/s independently.
plots:
  - "Data from the noisy producer: size(archive-0)"
  - "Median produce latency of the other producer: latency(checkout, p50)"
