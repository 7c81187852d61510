name: a rebalance without any member does not count
start: warm
duration: 70s
topics: { t: { partitions: 3 } }
producers: { p: { topic: t, rate: 20/s } }
consumers: { g: { topics: [t], members: 2 } }
timeline: [{ at: 5s, isolate: coordinator of g, for: 55s }]
expect:
  - rebalances(g) == 0
  - generation(g) == 1
