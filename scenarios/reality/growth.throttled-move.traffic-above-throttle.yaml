# yaml-language-server: $schema=../scenario.schema.json
name: A reassignment makes no progress if its throttle is below the live traffic
about: |
  In-sync followers are never throttled, but they use up the leader's throttle. Nothing is left for the new replica.
duration: 70s
cluster: { brokers: 4, config: { auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  big: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 }, preload: { records: 200, batch: 1, value.size: 100KB } }
producers:
  p: { topic: t, rate: 20/s, value.size: 16B, config: { acks: all } }
  heavy: { topic: big, rate: 50/s, value.size: 30000B, start: 4.6s, config: { acks: all } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { id: move, at: 5s, reassign: big-0, to: [1, 2, 4], throttle: 1MB/s }
  - { id: lift, after: move, delay: 45s, reassign: big-0, throttle: none }
expect:
  - replicas(big-0) == [1, 2, 4, 3] at lift
  - size(big-0 on broker 4) < 4MB at lift
  - isr(big-0) == [1, 2, 3] at lift
  - elapsed(lift, isr(big-0) == [1, 2, 4]) between 0s and 4s
  - replicas(big-0) == [1, 2, 4]
  - leader(big-0) == 1
  - gap(p) < 1s
  - lost() == 0
  - failed() == 0
