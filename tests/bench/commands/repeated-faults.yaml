name: Half an hour with acks=1, in which brokers and consumers fail every few minutes
start: warm
duration: 30min
topics: { orders: { partitions: 6 } }
producers:
  shop: { topic: orders, rate: poisson(50/s), key: uniform(1000), config: { acks: 1, enable.idempotence: false } }
consumers:
  billing: { topics: [orders], members: 3, process: 5ms }
  audit: { topics: [orders], members: 2, process: 1ms }
timeline:
  - { every: 5min, isolate: leader of orders-0, for: 20s }
  - { every: 7min, crash: billing/1, for: 1min }
  - { every: 11min, crash: broker 3, for: 30s }
