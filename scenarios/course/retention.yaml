# When is a record deleted?
# yaml-language-server: $schema=../scenario.schema.json
name: Retention
about: >-
  Retention does not wait for consumers. The segment with a, b and c is deleted, and d keeps its offset 3.
step:
  idea: >-
    A log consists of files, which are called segments. Retention deletes a whole segment when its newest record is
    older than retention.ms (7 days), or when the log exceeds retention.bytes. The broker checks this every 5 min. Here
    retention.ms is one minute, and it checks every 10 s.
  interview: >-
    Kafka deletes whole segments by age or by size, whether or not the records were read. A consumer that is behind for
    longer than the retention time misses records.
  try: with a retention of 7 days
  tried: >-
    All four records are still there.
ask:
  - question: >-
      The consumer is down for two minutes, and the shop writes d just before it returns. What does it receive, with
      auto.offset.reset=earliest?
    until: now
    variant: original
    answers:
      - a, b, c and d: read(billing) == [a, b, c, d]
      - only d: read(billing) == [d]
      - nothing: delivered(billing) == 0
variants:
  original: {}
  changed:
    topics.orders.config.retention.ms: 7d
expect:
  - original:
      - read(billing) == [d]
      - offsets(orders-0) == [3]
  - changed:
      - read(billing) == [a, b, c, d]
settle: 0s
cluster: { config: { log.retention.check.interval.ms: 10s } }
topics: { orders: { assignment: [[1]], config: { retention.ms: 1min } } }
producers: { shop: { topic: orders } }
consumers:
  billing: { assign: [orders-0], commit: none, config: { auto.offset.reset: earliest }, start: manual }
timeline:
  - { send: shop, values: [a, b, c] }
  - wait: 1s
  - { id: now, note: the consumer is down }
  - wait: 2min
  - { send: shop, values: [d] }
  - { start: billing }
  - wait: 2s
