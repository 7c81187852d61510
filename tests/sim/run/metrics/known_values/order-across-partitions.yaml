name: order holds within a partition, not across partitions
duration: 40s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, key: sequence(10), stop: 10s } }
consumers: { g: { topics: [t], start: 20s, config: { auto.offset.reset: earliest } } }
expect:
  - delivered(g) == 200
  - out_of_order(g) == 0
  - out_of_order(g, key) == 0
  - out_of_order(g, producer) > 0
