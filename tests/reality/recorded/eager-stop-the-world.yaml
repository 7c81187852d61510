# The lesson eager-stop-the-world of scenarios/museum, with half the members and less traffic.
name: One of five consumers leaves an eager group
duration: 20s
topics:
  orders: { partitions: 10 }
producers:
  checkout: { topic: orders, rate: 20/s, partition: round_robin }
consumers:
  billing:
    topics: [orders]
    members: 5
    config: { auto.offset.reset: earliest, partition.assignment.strategy: range }
timeline:
  - { at: 14s, leave: billing/5 }
show:
  - rebalance_pause(billing, orders-0)
  - rebalance_pause(billing, orders-4)
  - rebalance_pause(billing, orders-8)
