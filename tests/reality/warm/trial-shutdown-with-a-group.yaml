name: The leader of a partition that a group reads shuts down
duration: 11s
settle: 3s
topics: { orders: { assignment: [[3, 1, 2]] } }
producers:
  one: { topic: orders, rate: 150/s, config: { acks: 1 } }
consumers: { billing: { topics: orders, start: 0s, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 7s, shutdown: broker 3 }
