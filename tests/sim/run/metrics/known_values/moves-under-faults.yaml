name: partitions move under load while brokers die and are cut off
duration: 60s
cluster: { brokers: 5 }
topics:
  t: { assignment: [[1, 2, 3], [2, 3, 4]], config: { min.insync.replicas: 2 } }
producers:
  p: { topic: t, rate: 500/s, partition: round_robin }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 10s, reassign: t-0, to: [4, 5, 1] }
  - { at: 10s, reassign: t-1, to: [5, 1, 2] }
  - { at: 10s..11s, crash: broker 4 }
  - { at: 20s, start: broker 4 }
  - { at: 25s, reassign: t-0, to: [1, 2, 3] }
  - { at: 25s..25.2s, isolate: broker 1, for: 3s }
  - { at: 30s, reassign: t-1, to: [2, 3, 4] }
  - { at: 32s, reassign: t-0, to: [3, 4, 5] }
  - { at: 40s, reassign: t-0, to: [1, 2] }
expect:
  - lost(p) == 0
  - unread(g) == 0
  - replicas(t-0) == [1, 2]
  - isr(t-0) == [1, 2]
  - replicas(t-1) == [2, 3, 4]
  - isr(t-1) == [2, 3, 4]
