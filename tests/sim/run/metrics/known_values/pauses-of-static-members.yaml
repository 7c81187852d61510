name: partitions that have an owner on paper and nobody who reads them
duration: 100s
topics: { t: { partitions: 4 } }
producers: { p: { topic: t, rate: 40/s, partition: round_robin } }
consumers:
  whole: { topics: [t], members: 2, static: true, config: { auto.offset.reset: earliest } }
  one: { topics: [t], members: 2, static: true, config: { auto.offset.reset: earliest } }
  killed: { topics: [t], members: 2, static: true, config: { auto.offset.reset: earliest } }
  still: { topics: [t], members: 2, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 30s, shutdown: whole, for: 30s }
  - { at: 30s, restart: one/1, down: 20s }
  - { at: 30s, crash: killed/1, for: 10s }
  - { at: 30s, freeze: still/1, for: 8s }
expect:
  - rebalances(whole) == 0
  - rebalance_pause(whole) between 29.9s and 30.5s
  - paused_partition_seconds(whole) between 119s and 122s
  - gap(whole) between 29.5s and 30.5s
  - rebalance_pause(one) between 19.9s and 20.5s
  - paused_partition_seconds(one) between 39.5s and 41s
  - rebalance_pause(killed) between 9.9s and 10.5s
  - rebalance_pause(still) between 7.9s and 8.1s
