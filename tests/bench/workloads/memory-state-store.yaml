# A pipeline with a state store. The changelog has short segments, because Kafka retains the active one.
name: memory with a state store
duration: 30s
topics:
  orders: { partitions: 6 }
  bills: { partitions: 6 }
  biller-changelog: { partitions: 6, config: { cleanup.policy: compact, segment.ms: 10000 } }
producers:
  checkout: { topic: orders, rate: 300/s, key: sequence(100), config: { linger.ms: 100 } }
pipelines:
  biller: { from: [orders], to: bills, state.store: {}, consumer.config: { auto.offset.reset: earliest } }
consumers:
  books: { topics: [bills], config: { auto.offset.reset: earliest, isolation.level: read_committed } }
