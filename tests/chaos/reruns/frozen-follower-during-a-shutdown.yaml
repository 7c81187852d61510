# Requests time out because a follower is frozen. The pending controlled shutdown is no cause.
name: frozen follower during a shutdown
seed: 42000000686
kafka: "3.9"
cluster: { brokers: 3, zookeeper: 5, config: { unclean.leader.election.enable: false } }
topics:
  a: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
  b: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p2: { topic: a, rate: poisson(100/s), config: { acks: all, enable.idempotence: false, request.timeout.ms: 5000, delivery.timeout.ms: 6000, retries: 5 } }
timeline:
  - { at: 16540ms, freeze: controller, for: 3s }
  - { at: 17226ms, restart: leader of b-0, down: 1500ms }
  - { at: 19102ms, freeze: controller, for: 4s }
