name: a member cannot join while the coordinator cannot write, and the other member keeps consuming
# The coordinator responds to a heartbeat only after its records are committed to __consumer_offsets.
cluster: { brokers: 3, config: { offsets.topic.num.partitions: 1, min.insync.replicas: 2 } }
topics:
  t: { assignment: [[1], [1]], config: { min.insync.replicas: 1 } }
  __consumer_offsets: { assignment: [[1, 2, 3]] }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  g: { topics: [t], start: 0s, config: { group.protocol: consumer } }
timeline:
  - { id: down, at: 6s, shutdown: [broker 2, broker 3] }
  - { at: 15s, join: g }
  - { at: 29s, expect: ["members(g) == 1", "count(assignment(g/1)) == 2", "gap(g/1) < 1s after down"] }
  - { at: 30s, start: [broker 2, broker 3] }
duration: 60s
expect:
  - count(assignment(g/2)) == 1
  - callbacks(g/1, lost) == 0
  - exceptions(g) == 0
  - skipped(g) == 0
