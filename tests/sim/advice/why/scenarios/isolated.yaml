name: a leader is cut off
duration: 40s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 50/s } }
consumers: { billing: { topics: [orders], config: { auto.offset.reset: earliest } } }
timeline:
  - { id: cut-off, at: 10s, isolate: broker 1, for: 15s }
expect:
  - gap(shop) < 5s
