# An exactly-once pipeline.
name: memory with an exactly-once pipeline
duration: 30s
topics: { orders: { partitions: 6 }, bills: { partitions: 6 } }
producers:
  checkout: { topic: orders, rate: 300/s, key: sequence(100) }
pipelines:
  biller: { from: [orders], to: bills, delivery: exactly_once_v2, consumer.config: { auto.offset.reset: earliest } }
consumers:
  books: { topics: [bills], config: { auto.offset.reset: earliest, isolation.level: read_committed } }
