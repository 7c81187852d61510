name: A member with the consumer protocol freezes within a poll, and crashes before it commits
start: warm
duration: 40s
cluster: { config: { group.consumer.session.timeout.ms: 12000, group.consumer.min.session.timeout.ms: 12000 } }
topics: { orders: { partitions: 4 } }
producers: { shop: { topic: orders, rate: 60/s, partition: round_robin } }
consumers:
  billing:
    topics: [orders]
    members: 2
    process: 10ms
    commit: sync
    config: { group.protocol: consumer }
timeline:
  - { at: 3s, sleep: billing/1, for: 8s }   # the next poll is large
  - { at: 11.5s, freeze: billing/1, for: 4s }
  - { at: 16.5s, crash: billing/1, for: 3s }
