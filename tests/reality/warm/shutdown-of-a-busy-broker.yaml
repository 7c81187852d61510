name: A broker shuts down under two producers and a group
duration: 14s
settle: 5s
topics: { orders: { partitions: 6 } }
producers:
  one: { topic: orders, rate: 500/s, partition: round_robin, config: { acks: 1 } }
  safe: { topic: orders, rate: 100/s, partition: round_robin }
consumers: { billing: { topics: orders, members: 1 } }
timeline:
  - { at: 9s, shutdown: broker 1 }
