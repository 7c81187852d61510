# The set-up in which scenarios/groups/a-member-leaves.yaml was recorded, with a cold start.
name: A closed consumer's partitions move at the next heartbeat, a static member's after 45 s
duration: 90s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, process.poll: 50ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: goodbye, at: 20s, leave: billing/3 }
variants:
  eager: { consumers.billing.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.billing.config: { partition.assignment.strategy: cooperative-sticky } }
  static: { consumers.billing.static: true, consumers.billing.config: { partition.assignment.strategy: range } }
  kip-848: { consumers.billing.config: { group.protocol: consumer } }
