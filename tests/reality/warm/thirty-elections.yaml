name: Thirty preferred elections of one partition
duration: 63s
cluster: { brokers: 3 }
topics: { orders: { assignment: [[1, 2, 3]] } }
producers:
  one: { topic: orders, rate: 500/s, partition: round_robin, config: { acks: 1 } }
  safe: { topic: orders, rate: 100/s, partition: round_robin }
timeline:
  - { at: 3s, reassign: orders, to: [2, 3, 1] }
  - { at: 3.5s, elect: orders }
  - { at: 5s, reassign: orders, to: [3, 1, 2] }
  - { at: 5.5s, elect: orders }
  - { at: 7s, reassign: orders, to: [1, 2, 3] }
  - { at: 7.5s, elect: orders }
  - { at: 9s, reassign: orders, to: [2, 3, 1] }
  - { at: 9.5s, elect: orders }
  - { at: 11s, reassign: orders, to: [3, 1, 2] }
  - { at: 11.5s, elect: orders }
  - { at: 13s, reassign: orders, to: [1, 2, 3] }
  - { at: 13.5s, elect: orders }
  - { at: 15s, reassign: orders, to: [2, 3, 1] }
  - { at: 15.5s, elect: orders }
  - { at: 17s, reassign: orders, to: [3, 1, 2] }
  - { at: 17.5s, elect: orders }
  - { at: 19s, reassign: orders, to: [1, 2, 3] }
  - { at: 19.5s, elect: orders }
  - { at: 21s, reassign: orders, to: [2, 3, 1] }
  - { at: 21.5s, elect: orders }
  - { at: 23s, reassign: orders, to: [3, 1, 2] }
  - { at: 23.5s, elect: orders }
  - { at: 25s, reassign: orders, to: [1, 2, 3] }
  - { at: 25.5s, elect: orders }
  - { at: 27s, reassign: orders, to: [2, 3, 1] }
  - { at: 27.5s, elect: orders }
  - { at: 29s, reassign: orders, to: [3, 1, 2] }
  - { at: 29.5s, elect: orders }
  - { at: 31s, reassign: orders, to: [1, 2, 3] }
  - { at: 31.5s, elect: orders }
  - { at: 33s, reassign: orders, to: [2, 3, 1] }
  - { at: 33.5s, elect: orders }
  - { at: 35s, reassign: orders, to: [3, 1, 2] }
  - { at: 35.5s, elect: orders }
  - { at: 37s, reassign: orders, to: [1, 2, 3] }
  - { at: 37.5s, elect: orders }
  - { at: 39s, reassign: orders, to: [2, 3, 1] }
  - { at: 39.5s, elect: orders }
  - { at: 41s, reassign: orders, to: [3, 1, 2] }
  - { at: 41.5s, elect: orders }
  - { at: 43s, reassign: orders, to: [1, 2, 3] }
  - { at: 43.5s, elect: orders }
  - { at: 45s, reassign: orders, to: [2, 3, 1] }
  - { at: 45.5s, elect: orders }
  - { at: 47s, reassign: orders, to: [3, 1, 2] }
  - { at: 47.5s, elect: orders }
  - { at: 49s, reassign: orders, to: [1, 2, 3] }
  - { at: 49.5s, elect: orders }
  - { at: 51s, reassign: orders, to: [2, 3, 1] }
  - { at: 51.5s, elect: orders }
  - { at: 53s, reassign: orders, to: [3, 1, 2] }
  - { at: 53.5s, elect: orders }
  - { at: 55s, reassign: orders, to: [1, 2, 3] }
  - { at: 55.5s, elect: orders }
  - { at: 57s, reassign: orders, to: [2, 3, 1] }
  - { at: 57.5s, elect: orders }
  - { at: 59s, reassign: orders, to: [3, 1, 2] }
  - { at: 59.5s, elect: orders }
  - { at: 61s, reassign: orders, to: [1, 2, 3] }
  - { at: 61.5s, elect: orders }
