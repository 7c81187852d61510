name: the coordinator of the group is cut off while a worker dies
duration: 60s
topics:
  orders: { assignment: [[2, 3], [3, 2]] }
producers:
  shop: { topic: orders, rate: 100/s, stop: 50s }
consumers:
  billing:
    topics: [orders]
    members: 2
    process: 1ms
    config: { auto.offset.reset: earliest, auto.commit.interval.ms: 1000 }
timeline:
  - { id: cut-off, at: 15s, isolate: coordinator of billing, for: 15s }
  - { id: dies, at: 22s, crash: billing/1, for: 3s }
expect:
  - redelivered(billing) < 100
