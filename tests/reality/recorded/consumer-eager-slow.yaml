name: A member of an eager group is slow within one poll, and another member restarts
start: warm
duration: 40s
topics: { orders: { partitions: 6 } }
producers: { shop: { topic: orders, rate: 60/s, partition: round_robin } }
consumers:
  billing:
    topics: [orders]
    members: 3
    process: 20ms
    config: { partition.assignment.strategy: range }
timeline:
  - { at: 4s, sleep: billing/1, for: 8s }   # the next poll is large
  - { at: 13s, slow: billing/1, process: 200ms, for: 8s }
  - { at: 15s, restart: billing/2, down: 2s }
