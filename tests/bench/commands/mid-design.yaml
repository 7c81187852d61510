name: 3,000 keyed records a second on 24 partitions
cluster: { brokers: 6, racks: [a, b, c] }
topics: { orders: { partitions: 24, config: { min.insync.replicas: 2 } } }
producers:
  shop: { topic: orders, instances: 3, rate: poisson(1000/s), key: uniform(100000), value.size: 500B }
consumers:
  billing: { topics: [orders], members: 8, process: 1ms }
