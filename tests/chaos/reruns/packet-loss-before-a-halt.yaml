# The halt of the broker discards acks=0 records. The packet loss is no cause.
name: packet loss before a halt
seed: 10250000167
cluster: { brokers: 1, racks: [a, b], network: { latency: 40ms }, disk: { fsync: 20ms, writeback: 5s }, config: { unclean.leader.election.enable: false, num.io.threads: 1, group.consumer.min.session.timeout.ms: 6000, group.consumer.min.heartbeat.interval.ms: 1000 } }
topics:
  a: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
  out: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: a, rate: 40/s, config: { acks: 0, enable.idempotence: false } }
timeline:
  - { at: 4077ms, degrade: broker 1, loss: 5%, for: 10s }
  - { at: 11327ms, fail_disk: leader of a-1, for: 18s }
