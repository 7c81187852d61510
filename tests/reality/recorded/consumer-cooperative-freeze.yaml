name: A member of a cooperative group freezes within a poll, and another member restarts later
start: warm
duration: 40s
topics: { orders: { partitions: 6 } }
producers: { shop: { topic: orders, rate: 60/s, partition: round_robin } }
consumers:
  billing:
    topics: [orders]
    members: 3
    process: 20ms
    commit: sync
    config: { partition.assignment.strategy: cooperative-sticky }
timeline:
  - { at: 4s, sleep: billing/1, for: 8s }   # the next poll is large
  - { at: 13s, freeze: billing/1, for: 7s }
  - { at: 27s, restart: billing/2, down: 4s }
