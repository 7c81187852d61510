# A disk failure halts the broker and loses acks=0 records. The pending controlled shutdown is no cause.
name: halt during a shutdown
seed: 3875000092
start: warm
duration: 24s
settle: 10min
kafka: "3.9"
cluster: { brokers: 1, zookeeper: 3, config: { unclean.leader.election.enable: false, replica.lag.time.max.ms: 2000, log.segment.bytes: 2000000 } }
topics:
  a: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 3, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: a, rate: 400/s, config: { acks: all, enable.idempotence: false, linger.ms: 100, batch.size: 1000, retries: 5 } }
  p2: { topic: a, rate: poisson(100/s), config: { acks: 0, enable.idempotence: false, batch.size: 16384 } }
timeline:
  - { at: 3243ms, isolate: leader of b-1, except: clients, for: 33s }
  - { at: 15353ms, shutdown: controller, for: 287ms }
  - { at: 17700ms, fail_disk: random broker, for: 177ms }
