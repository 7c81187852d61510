name: a member that waits for an open transaction does not pause when it is cut off
duration: 80s
start: warm
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, rate: 20/s }
  x: { topic: t, rate: 5/s, config: { transactional.id: x }, transaction: { every: 1s } }
consumers:
  g: { topics: [t], config: { isolation.level: read_committed } }
timeline:
  - { at: 5.5s, crash: x }
  - { at: 10s, isolate: g/1, for: 2s }
expect:
  - rebalances(g) == 0
  - partition_gap(g) > 50s
  - rebalance_pause(g) == 0s
