name: a partition is paused and nobody resumes it
duration: 50s
topics:
  orders: { partitions: 2 }
producers:
  shop: { topic: orders, rate: 60/s, stop: 40s }
consumers:
  billing: { topics: [orders], config: { auto.offset.reset: earliest } }
timeline:
  - { id: back-pressure, at: 12s, pause: billing/1, partitions: [orders-1] }
expect:
  - unread(billing) == 0
  - gap(billing, orders-1) < 10s
