name: 6 brokers, 24 partitions and 3,000 keyed records a second, with one broker crash
duration: 5min
cluster: { brokers: 6 }
topics: { orders: { partitions: 24 } }
producers:
  shop: { topic: orders, instances: 3, rate: poisson(1000/s), key: uniform(100000), value.size: 500B }
consumers:
  billing: { topics: [orders], members: 8, process: 200us, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 2min, crash: broker 1, for: 30s }
