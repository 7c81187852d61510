name: A preferred election under a producer with acks=0
duration: 7s
settle: 2s
topics: { orders: { assignment: [[2, 1, 3]] } }
producers:
  zero: { topic: orders, rate: 200/s, config: { acks: 0 } }
  plain: { topic: orders, rate: 50/s, config: { enable.idempotence: false } }
timeline:
  - { at: 2s, reassign: orders, to: [1, 2, 3] }
  - { at: 4s, elect: orders }
