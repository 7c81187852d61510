name: the group empties while its only reader is dead, and forms again when it comes back
duration: 100s
topics: { t: { partitions: 1, preload: { records: 1000, spacing: 10ms, batch: 100 } } }
consumers:
  back: { topics: [t], process: 20ms, config: { max.poll.records: 100, auto.offset.reset: earliest } }
  joined: { topics: [t], process: 20ms, config: { max.poll.records: 100, auto.offset.reset: earliest } }
  frozen: { topics: [t], process: 20ms, config: { max.poll.records: 100, auto.offset.reset: earliest } }
timeline:
  - { at: 14s, crash: back/1, for: 51s }
  - { at: 14s, crash: joined/1 }
  - { at: 14s, freeze: frozen/1, for: 51s }
  - { at: 65s, join: joined }
expect:
  - rebalance_pause(back) between 53.9s and 54.1s
  - paused_partition_seconds(back) == rebalance_pause(back)
  - paused_partition_seconds(joined) between 53.9s and 54.1s
  - paused_partition_seconds(frozen) between 54s and 56.2s  # it first finishes the rest of its poll, at most 2 s
