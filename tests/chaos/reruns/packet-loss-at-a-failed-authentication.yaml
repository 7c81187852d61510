# A failed re-authentication loses acks=0 records. The packet loss on the same link is no cause.
name: packet loss at a failed authentication
seed: 3156266998
duration: 8s
settle: 10min
cluster: { host: { page.cache: 0B }, brokers: 3, config: { connections.max.reauth.ms: 2000, unclean.leader.election.enable: false, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, log.segment.bytes: 2000000, queued.max.requests: 2 } }
topics:
  a: { partitions: 1, replication.factor: 3, config: { min.insync.replicas: 3 } }
  b: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: b, rate: 400/s, config: { security.protocol: SASL_SSL, acks: 0, enable.idempotence: false, buffer.memory: 40000, max.block.ms: 500 } }
timeline:
  - { at: 2665ms, expire: credential of p1, for: 3011ms }
  - { at: 2830ms, degrade: p1, loss: 5%, for: 1s }
  - { at: 3049ms, crash: p1, for: 39s }
