# A pipeline whose consumer deduplicates and has a dead letter topic. The benchmark compares it with a run ten times as
# long.
name: memory with a pipeline and dead letters
duration: 30s
topics: { orders: { partitions: 6 }, bills: { partitions: 6 }, bills-dlt: {} }
producers:
  checkout: { topic: orders, rate: 300/s, key: sequence(100), config: { linger.ms: 100 } }
pipelines:
  biller: { from: [orders], to: bills, delivery: at_least_once, consumer.config: { auto.offset.reset: earliest } }
consumers:
  books:
    topics: [bills]
    deduplicate: id
    on.failure: { fail: 1%, then: dead_letter(bills-dlt) }
    config: { auto.offset.reset: earliest }
