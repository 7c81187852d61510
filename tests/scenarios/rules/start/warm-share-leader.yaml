name: A warm share group has stored its start offsets, so a new leader skips no record
start: warm
duration: 12s
topics: { t: { partitions: 12 } }
producers: { p: { topic: t, rate: 24/s, partition: round_robin } }
consumers: { g: { topics: [t], share: true } }
timeline:
  - { at: 0s, crash: leader of t-0 }
  - { at: 0s, freeze: g/1, for: 11s }   # the new leaders get records before they get a fetch
expect:
  - skipped(g) == 0
  - delivered(g) >= 288
