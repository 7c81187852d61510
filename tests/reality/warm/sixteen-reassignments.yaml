name: Sixteen reassignments that remove the leader
duration: 51s
cluster: { brokers: 4 }
topics: { orders: { assignment: [[1, 2, 3]] } }
producers:
  one: { topic: orders, rate: 500/s, partition: round_robin, config: { acks: 1 } }
  safe: { topic: orders, rate: 100/s, partition: round_robin }
timeline:
  - { at: 3s, reassign: orders, to: [2, 3, 4] }
  - { at: 6s, reassign: orders, to: [3, 4, 1] }
  - { at: 9s, reassign: orders, to: [4, 1, 2] }
  - { at: 12s, reassign: orders, to: [1, 2, 3] }
  - { at: 15s, reassign: orders, to: [2, 3, 4] }
  - { at: 18s, reassign: orders, to: [3, 4, 1] }
  - { at: 21s, reassign: orders, to: [4, 1, 2] }
  - { at: 24s, reassign: orders, to: [1, 2, 3] }
  - { at: 27s, reassign: orders, to: [2, 3, 4] }
  - { at: 30s, reassign: orders, to: [3, 4, 1] }
  - { at: 33s, reassign: orders, to: [4, 1, 2] }
  - { at: 36s, reassign: orders, to: [1, 2, 3] }
  - { at: 39s, reassign: orders, to: [2, 3, 4] }
  - { at: 42s, reassign: orders, to: [3, 4, 1] }
  - { at: 45s, reassign: orders, to: [4, 1, 2] }
  - { at: 48s, reassign: orders, to: [1, 2, 3] }
