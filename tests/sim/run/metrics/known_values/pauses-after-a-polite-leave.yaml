name: leaves and comes back, leaves and nobody comes
duration: 80s
settle: 0s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 15s, shutdown: g/1, for: 7s }
  - { at: 50s, shutdown: g/1 }
expect:
  - rebalance_pause(g) between 29.9s and 30.1s
  - paused_partition_seconds(g) between 79s and 82s
