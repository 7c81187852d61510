# The last in-sync replica has lost the records. Later power losses of the other replicas are no cause.
name: power loss outside the isr
seed: 7750000241
start: warm
duration: 9s
settle: 10min
cluster: { brokers: 3, disk: { seek: 100us, access: random, fsync: 20ms, writeback: 5s }, config: { security.inter.broker.protocol: SSL, connections.max.reauth.ms: 2000, unclean.leader.election.enable: true, replica.lag.time.max.ms: 6000 } }
topics:
  a: { partitions: 3, replication.factor: 3, config: { min.insync.replicas: 3 } }
  b: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
  avro: { partitions: 3, schemas: { 2: change type } }
producers:
  writer: { topic: avro, rate: 20/s, key: "hot(50%, 5)", partition: { k0: 2, others: [0, 1] } }
timeline:
  - { at: 2909ms, power_loss: broker 3, for: 1s }
  - { at: 3381ms, shutdown: broker 2, for: 1s }
  - { at: 3608ms, shutdown: leader of a-0, for: 276ms }
  - { at: 3665ms, power_loss: registry, for: 2s }
  - { at: 4539ms, power_loss: broker 2, for: 31s }
  - { at: 5663ms, power_loss: broker 1, for: 454ms }
registry:
  compatibility: BACKWARD
