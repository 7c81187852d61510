# The network and the followers take about the same time. A harmless fault must not change the cause.
name: median with two causes
seed: 3156266995
start: warm
duration: 29s
settle: 10min
cluster: { brokers: 3, racks: [a, b], network: { jitter: 20ms }, config: { unclean.leader.election.enable: false, broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 500, log.segment.bytes: 2000000, num.io.threads: 1 } }
topics:
  a: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 1 } }
  b: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  p1: { topic: a, rate: poisson(100/s), key: uniform(20), config: { acks: all, enable.idempotence: true, linger.ms: 0, max.in.flight.requests.per.connection: 1 } }
  p2: { topic: a, rate: 400/s, config: { acks: all, enable.idempotence: true, batch.size: 16384, retries: 1, buffer.memory: 40000, max.block.ms: 500 } }
consumers:
  g1: { topics: [a, b], members: 3, process: 0ms, commit: auto, config: { auto.offset.reset: earliest, partition.assignment.strategy: roundrobin } }
  g2: { topics: [a, b], members: 1, process: 0ms, commit: before, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000 } }
timeline:
  - { at: 5514ms, slow_disk: broker 1, by: 500x, for: 29s }
  - { at: 7691ms, join: g1 }
  - { at: 9522ms, join: g1 }
  - { at: 14694ms, isolate: coordinator of g2, except: clients, for: 10s }
  - { at: 19486ms, shutdown: broker 1, for: 21s }
