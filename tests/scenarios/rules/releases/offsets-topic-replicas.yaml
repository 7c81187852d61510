name: before KIP-115 the offsets topic gets as many replicas as there are brokers
duration: 6s
settle: 0s
cluster: { brokers: 1, config: { offsets.topic.replication.factor: 3 } }
topics: { t: { preload: { records: 10 } } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
variants:
  older: { kafka: "0.10" }
expect:
  - processed(g) == 10
