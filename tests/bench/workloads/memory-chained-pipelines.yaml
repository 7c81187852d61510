# Two pipelines in a row. The producer waits for larger batches, because a pipeline commits after each poll, and
# Kafka retains the commits until a segment is full.
name: memory with chained pipelines
duration: 30s
topics: { orders: { partitions: 6 }, bills: { partitions: 6 }, totals: { partitions: 6 } }
producers:
  checkout: { topic: orders, rate: 300/s, key: sequence(100), config: { linger.ms: 100 } }
pipelines:
  biller: { from: [orders], to: bills, delivery: at_least_once, consumer.config: { auto.offset.reset: earliest } }
  adder: { from: [bills], to: totals, delivery: at_least_once, consumer.config: { auto.offset.reset: earliest } }
consumers:
  books: { topics: [totals], config: { auto.offset.reset: earliest, isolation.level: read_committed } }
