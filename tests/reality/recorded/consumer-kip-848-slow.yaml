name: A group with the consumer protocol is slow for 10 s, and a member restarts later
start: warm
duration: 40s
topics: { orders: { partitions: 4 } }
producers: { shop: { topic: orders, rate: 60/s, partition: round_robin } }
consumers:
  billing:
    topics: [orders]
    members: 2
    process: 5ms
    config: { group.protocol: consumer }
timeline:
  - { at: 5s, slow: billing, process: 200ms, for: 10s }
  - { at: 22s, restart: billing/2, down: 6s }
