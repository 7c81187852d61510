name: 20,000 keyed records a second on 120 partitions
cluster: { brokers: 9, racks: [a, b, c] }
topics: { orders: { partitions: 120, config: { min.insync.replicas: 2 } } }
producers:
  shop: { topic: orders, instances: 10, rate: poisson(2000/s), key: uniform(1000000), value.size: 500B }
consumers:
  billing: { topics: [orders], members: 24, process: 500us }
