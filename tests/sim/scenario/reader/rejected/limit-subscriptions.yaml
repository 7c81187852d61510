# error in line 6: too many pairs of a client and a partition
name: subscriptions
topics: { t: {}, a: { partitions: 10000 }, b: { partitions: 10000 } }
consumers: { g: { topics: [t], members: 1000 } }
timeline:
  - { subscribe: g, to: [a, b] }
