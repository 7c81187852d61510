name: A slow member of a cooperative group exceeds max.poll.interval.ms
start: warm
duration: 40s
topics: { orders: { partitions: 4 } }
producers: { shop: { topic: orders, rate: 60/s, partition: round_robin } }
consumers:
  billing:
    topics: [orders]
    members: 2
    process: 5ms
    config: { partition.assignment.strategy: cooperative-sticky, max.poll.interval.ms: 7000 }
timeline:
  - { at: 5s, slow: billing/1, process: 250ms, for: 15s }
