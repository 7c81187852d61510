# A third member joins a group without rebalance listeners. The lesson scenarios/groups/a-member-joins.yaml differs:
# a fourth member joins, and the listeners take 2 s.
name: Adding a consumer pauses all partitions briefly (eager) or some for 3 s (cooperative)
duration: 50s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 2, process.poll: 50ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: newcomer, at: 20s, join: billing }
variants:
  eager: { consumers.billing.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.billing.config: { partition.assignment.strategy: cooperative-sticky } }
  static: { consumers.billing.static: true, consumers.billing.config: { partition.assignment.strategy: range } }
  kip-848: { consumers.billing.config: { group.protocol: consumer } }
