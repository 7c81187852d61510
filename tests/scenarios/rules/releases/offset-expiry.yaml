name: before KIP-211 the offset of a group with members expires
# R5.19.
duration: 90s
cluster: { config: { offsets.retention.minutes: 1, offsets.retention.check.interval.ms: 5000 } }
topics: { t: { partitions: 1, preload: { records: 10 } } }
consumers:
  g: { topics: [t], commit: sync, config: { auto.offset.reset: earliest } }
variants:
  older: { kafka: 2.0 }
  newer: { kafka: 2.1 }
expect:
  - members(g) == 1
  - older: committed(g, t-0) == none
  - newer: committed(g, t-0) == 10
