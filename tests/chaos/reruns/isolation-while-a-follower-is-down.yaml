# Requests time out because a follower is down. The later isolation of the leader is no cause.
name: isolation while a follower is down
seed: 3875000248
start: warm
duration: 9s
settle: 10min
cluster: { brokers: 2, controllers: 2, combined: true, config: { unclean.leader.election.enable: false, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500, num.io.threads: 1 } }
topics:
  a: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 1, replication.factor: 2, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: b, rate: 100/s, config: { acks: all, enable.idempotence: false, linger.ms: 20, request.timeout.ms: 5000, delivery.timeout.ms: 20000 } }
timeline:
  - { at: 1083ms, cut: followers of a-1, from: p1, for: 9s }
  - { at: 1661ms, degrade: controller, latency: +200ms, jitter: 100ms, for: 6s }
  - { at: 2129ms, crash: controller, for: 9s }
  - { at: 4889ms, isolate: controller 2, for: 4s }
  - { at: 6883ms, cut: controller, from: controller 2, for: 2s }
