# The set-up in which scenarios/groups/a-member-is-slow.yaml was recorded, with a cold start.
name: A classic rebalance waits for the slowest member, and an eager group stops until then
duration: 80s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, process.poll: 50ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: busy, at: 20s, sleep: billing/2, for: 30s }
  - { after: busy, delay: 1s, join: billing }
variants:
  eager: { consumers.billing.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.billing.config: { partition.assignment.strategy: cooperative-sticky } }
  static: { consumers.billing.static: true, consumers.billing.config: { partition.assignment.strategy: range } }
  kip-848: { consumers.billing.config: { group.protocol: consumer } }
