# yaml-language-server: $schema=../scenario.schema.json
name: A throttled reassignment takes the size of the log divided by the rate
about: |
  The new replica fetches about 1 MB whenever its measured rate is below the throttle.
duration: 45s
cluster: { brokers: 4, config: { auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  big: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 }, preload: { records: 200, batch: 1, value.size: 100KB } }
producers:
  p: { topic: t, rate: 20/s, value.size: 16B, config: { acks: all } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { id: move, at: 5s, reassign: big-0, to: [1, 2, 4], throttle: 1MB/s }
expect:
  - elapsed(move, isr(big-0) == [1, 2, 4]) between 17s and 25s
  - replicas(big-0) == [1, 2, 4]
  - leader(big-0) == 1
  - gap(p) < 1s
  - lost() == 0
  - failed() == 0
