name: the run ends before anybody misses the owner
duration: 60s
settle: 0s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  frozen: { topics: [t], config: { auto.offset.reset: earliest } }
  cutoff: { topics: [t], config: { auto.offset.reset: earliest } }
  gone: { topics: [t], config: { auto.offset.reset: earliest } }
  killed: { topics: [t], config: { auto.offset.reset: earliest } }
  stopped: { topics: [t], stop: 50s, config: { auto.offset.reset: earliest } }
  fine: { topics: [t], process: 100us, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 50s, freeze: frozen }
  - { at: 50s, isolate: cutoff }
  - { at: 50s, shutdown: gone }
  - { at: 50s, crash: killed }
expect:
  - rebalance_pause(killed) between 9.9s and 10.1s
  - rebalance_pause(gone) between 9.9s and 10.1s
  - rebalance_pause(stopped) between 9.9s and 10.1s
  - rebalance_pause(frozen) between 9.9s and 10.1s
  - rebalance_pause(cutoff) between 9.9s and 10.1s
  - rebalance_pause(fine) == 0s
  - paused_partition_seconds(killed) between 19.8s and 20.2s
  - unread(gone) between 199 and 201
