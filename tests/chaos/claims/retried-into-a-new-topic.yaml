# The finding on the deletion must not count the records that are in the new topic.
name: a retry stores records of a deleted topic in the new one
seed: 338
duration: 11s
settle: 15min
cluster: { brokers: 3, controllers: 3, combined: true, network: { jitter: 20ms }, config: { unclean.leader.election.enable: true, num.io.threads: 1 } }
topics:
  a: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  p1: { topic: a, rate: 400/s, key: uniform(20), config: { acks: 1, enable.idempotence: false, request.timeout.ms: 1000, delivery.timeout.ms: 6000 } }
  p2: { topic: a, rate: 100/s, config: { acks: all, enable.idempotence: true, batch.size: 1000, buffer.memory: 40000, max.block.ms: 500 } }
consumers:
  g1: { start: 1754ms, topics: [a], members: 1, process: 0ms, commit: sync, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 100ms, add_broker: 4 }
  - { at: 7123ms, freeze: controller 1, for: 439ms }
  - { at: 7379ms, freeze: controller 1, for: 225ms }
  - { at: 9267ms, delete_topic: a }
