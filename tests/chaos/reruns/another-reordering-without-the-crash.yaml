# The crash reorders one record. Without it, the restart reorders another one.
name: another reordering without the crash
seed: 3875000279
start: warm
duration: 44s
settle: 10min
kafka: "3.9"
cluster: { brokers: 3, zookeeper: 3, racks: [a, b], config: { unclean.leader.election.enable: false, queued.max.requests: 2 } }
topics:
  a: { partitions: 3, replication.factor: 2, config: { min.insync.replicas: 1 } }
  b: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  p1: { topic: b, rate: 20/s, config: { acks: 0, enable.idempotence: false, batch.size: 1000, buffer.memory: 40000, max.block.ms: 500 } }
  p2: { topic: b, rate: poisson(100/s), config: { acks: 1, enable.idempotence: false, buffer.memory: 40000, max.block.ms: 500 } }
timeline:
  - { at: 6495ms, isolate: broker 1, except: clients, for: 474ms }
  - { at: 12418ms, cut: controller, from: broker 1, direction: in, for: 1s }
  - { at: 22427ms, crash: broker 2, for: 3s }
  - { at: 36006ms, restart: all brokers, one_by_one: true, down: 1s, between: 3s }
  - { at: 37779ms, hold: OffsetCommit request, for: 726ms }
