# Kafka before 2.2 does not recover from this either (KIP-380), so the run need not settle.
name: the controller misses a restart
seed: 1424
duration: 9s
kafka: "0.10"
cluster: { brokers: 2, zookeeper: 1, config: { unclean.leader.election.enable: false, log.segment.bytes: 2000000, num.io.threads: 1, zookeeper.session.timeout.ms: 6000 } }
topics:
  a: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: b, rate: 100/s, config: { acks: 0, linger.ms: 20, max.in.flight.requests.per.connection: 1 } }
timeline:
  - { at: 100ms, add_broker: 3 }
  - { at: 400ms, id: damaged, crash: leader of a-0, for: 3s }
  - { at: 6083ms, isolate: zookeeper, for: 32s }
  - { at: 7404ms, reassign: b-0, to: [3, 1, 2], throttle: 5MB/s }
