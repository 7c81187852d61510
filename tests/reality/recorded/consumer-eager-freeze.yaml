name: A member of an eager group freezes within a poll, and its session expires
start: warm
duration: 40s
topics: { orders: { partitions: 4 } }
producers: { shop: { topic: orders, rate: 60/s, partition: round_robin } }
consumers:
  billing:
    topics: [orders]
    members: 2
    process: 10ms
    commit: sync
    config: { partition.assignment.strategy: range, session.timeout.ms: 8000 }
timeline:
  - { at: 4s, sleep: billing/1, for: 8s }   # the next poll is large
  - { at: 13s, freeze: billing/1, for: 14s }
