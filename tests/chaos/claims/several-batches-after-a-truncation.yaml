# One poll() returns several batches above a replaced record. That record counts as skipped once.
name: several batches after a truncation
seed: 31000000295
start: warm
duration: 15s
settle: 15min
kafka: "2.0"
cluster: { brokers: 4, zookeeper: 3, config: { unclean.leader.election.enable: false, replica.lag.time.max.ms: 15000, queued.max.requests: 2, zookeeper.session.timeout.ms: 6000 } }
topics:
  a: { partitions: 3, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 3, replication.factor: 3, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: a, rate: 400/s, key: uniform(20), config: { acks: all, enable.idempotence: false } }
consumers:
  g1: { topics: [a, b], members: 3, process: exp(2ms), commit: auto, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.interval.ms: 8000, partition.assignment.strategy: roundrobin } }
timeline:
  - { at: 400ms, id: damaged, crash: leader of a-0, for: 8s }
  - { at: 410ms, damage: damaged, partition: a-0, cut: 30B }
  - { at: 9323ms, isolate: zookeeper, for: 21s }
