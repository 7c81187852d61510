# A producer and a consumer that use a schema registry.
name: memory with a schema registry
duration: 30s
registry: {}
topics: { orders: { partitions: 6, schemas: { 2: add optional } } }
producers:
  checkout: { topic: orders, rate: 1000/s, key: sequence(100) }
consumers:
  billing: { topics: [orders], config: { auto.offset.reset: earliest } }
