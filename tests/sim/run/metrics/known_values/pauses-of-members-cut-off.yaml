name: a member is cut off for less than its session, and reads on
duration: 60s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 40/s, partition: round_robin } }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest } }
  busy: { topics: [t], members: 2, process: 20ms, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 30s, isolate: g/1, for: 10s }
  - { id: healed, at: 41s, note: x }
expect:
  - rebalances(g) == 0
  - rebalance_pause(g) between 10.9s and 11s at healed
  - rebalance_pause(g) <= partition_gap(g)  # the pause lasts until TCP has retransmitted, and poll() returns records
  - rebalance_pause(g) >= partition_gap(g) - 100ms
  - rebalance_pause(busy) == 0s
