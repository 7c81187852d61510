name: A preferred election moves two partitions that a group reads
duration: 11s
settle: 3s
topics: { orders: { assignment: [[1, 2, 3], [1, 3, 2]] } }
producers:
  one: { topic: orders, rate: 200/s, partition: round_robin, config: { acks: 1 } }
consumers: { billing: { topics: orders, start: 0s, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 5s, reassign: orders, to: [3, 2, 1] }
  - { at: 8s, elect: orders }
