name: A reassignment removes the leader of a partition with two replicas
duration: 8s
settle: 2s
topics: { orders: { assignment: [[1, 2]] } }
producers:
  one: { topic: orders, rate: 300/s, config: { acks: 1 } }
  safe: { topic: orders, rate: 20/s }
timeline:
  - { at: 4s, reassign: orders, to: [2, 3] }
