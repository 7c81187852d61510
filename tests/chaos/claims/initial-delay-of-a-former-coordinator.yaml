# A member waits for the initial rebalance delay of a former coordinator.
name: initial delay of a former coordinator
seed: 31000001912
duration: 42s
settle: 10min
kafka: "3.9"
cluster: { brokers: 3, zookeeper: 5, network: { between.racks: +5ms, clients: +10ms }, disk: { fsync: 20ms, writeback: 5s }, config: { unclean.leader.election.enable: false, zookeeper.session.timeout.ms: 6000 } }
topics:
  a: { partitions: 3, replication.factor: 2, config: { compression.type: uncompressed, min.insync.replicas: 1 } }
  b: { partitions: 2, replication.factor: 2, config: { compression.type: lz4, min.insync.replicas: 1 } }
  avro: { partitions: 3, schemas: { 2: add optional } }
producers:
  p1: { payload: 20x, topic: a, rate: poisson(100/s), config: { compression.type: none, acks: all, enable.idempotence: true, retries: 5 } }
  writer: { topic: avro, rate: 20/s, key: "hot(50%, 5)", partition: { k0: [0, 1, 2] } }
consumers:
  g1: { topics: [a, b], members: 1, process: 0ms, commit: async, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.interval.ms: 8000 } }
  reader: { topics: [avro], members: 1, on.failure: { fail: unreadable, then: skip }, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 1167ms, add_partitions: a, to: 5 }
  - { at: 4345ms, isolate: registry, for: 9s }
  - { at: 17480ms, restart: writer, schema: 2 }
  - { at: 20493ms, power_loss: broker 3, for: 115ms }
  - { at: 21959ms, isolate: zookeeper 5, for: 1s }
  - { at: 26285ms, hold: Metadata response, count: 14, for: 1s }
  - { at: 26563ms, restart: reader, schema: 2 }
  - { at: 26670ms, restart: random follower of b-1, down: 15s }
  - { at: 30058ms, freeze: controller, for: 33s }
  - { at: 31925ms, drop: UpdateMetadata response, for: 20s }
registry:
  compatibility: BACKWARD
monitoring:
  every: 500ms
  collection: strimzi
  alerts: { UnderReplicatedPartitions: { for: 0s, threshold: 0 }, Custom: { when: "offline() > 0", for: 3s } }
