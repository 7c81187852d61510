# Dropped BeginQuorumEpoch responses are no cause of a produce request that times out.
name: dropped messages of the quorum
seed: 31000002727
duration: 43s
settle: 10min
cluster: { brokers: 3, controllers: 3, combined: true, config: { unclean.leader.election.enable: false, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, num.io.threads: 1 } }
topics:
  a: { partitions: 1, replication.factor: 3, config: { min.insync.replicas: 1 } }
  b: { partitions: 3, replication.factor: 3, config: { min.insync.replicas: 3 } }
producers:
  p1: { payload: random, topic: a, rate: poisson(100/s), key: uniform(20), config: { security.protocol: SSL, compression.type: snappy, acks: all, enable.idempotence: false, batch.size: 16384, request.timeout.ms: 1000, delivery.timeout.ms: 20000, retries: 1 } }
consumers:
  g1: { topics: [a], members: 2, process: 0ms, commit: async, config: { auto.offset.reset: earliest, max.poll.records: 20 } }
  g2: { start: 538ms, topics: [a], members: 1, process: 1ms, commit: auto, config: { auto.offset.reset: earliest, partition.assignment.strategy: roundrobin } }
timeline:
  - { at: 245ms, acl: group g1, deny: [read], for: 2586ms }
  - { at: 1566ms, expire: certificate of p1, for: 1930ms }
  - { at: 2187ms, acl: topic a, principal: p1, deny: [all], for: 2048ms }
  - { at: 5159ms, quota: g2, request_percentage: 0.05 }
  - { at: 27266ms, drop: BeginQuorumEpoch response, for: 9s }
  - { at: 28831ms, isolate: controller, for: 5s }
  - { at: 34321ms, quota: default user, client: default, producer_byte_rate: 5KB/s }
  - { at: 39201ms, quota: g2, request_percentage: none }
  - { at: 40465ms, quota: default user, client: default, producer_byte_rate: none }
