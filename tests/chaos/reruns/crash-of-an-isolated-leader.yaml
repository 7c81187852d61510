# The isolation stops the replication and ends the leadership. The later crash is no cause.
name: crash of an isolated leader
seed: 10250000056
topics:
  a: { partitions: 3, replication.factor: 3, config: { min.insync.replicas: 3 } }
  b: { partitions: 1, replication.factor: 3, config: { min.insync.replicas: 2 } }
  out: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  p1: { topic: a, rate: 20/s, config: { acks: 1, enable.idempotence: false, linger.ms: 0 } }
consumers:
  g2: { topics: [a], process: 0ms, commit: auto, workers: 3, members: { 1: { start: 2493ms, config: { group.protocol: consumer } }, 2: { start: 5348ms, config: { partition.assignment.strategy: cooperative-sticky } }, 3: { start: 968ms, config: { session.timeout.ms: 6000, heartbeat.interval.ms: 1000 } }, 4: { start: 3439ms, config: { group.protocol: consumer } } }, config: { auto.offset.reset: earliest, max.poll.records: 20 } }
pipelines:
  pipe: { from: [a], to: out, instances: 2, delivery: at_least_once, process: 0ms, slow.records: { during: 6s..7s, process: 400ms }, consumer.config: { group.protocol: consumer, auto.offset.reset: earliest, group.remote.assignor: range } }
timeline:
  - { at: 2188ms, shutdown: coordinator of g2, for: 20s }
  - { at: 13838ms, isolate: coordinator of g2, for: 50s }
  - { at: 17152ms, crash: leader of a-0, for: 14s }
  - { at: 20623ms, crash: followers of b-0, for: 32s }
