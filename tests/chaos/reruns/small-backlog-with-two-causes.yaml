# Lingering and processing take about the same time. A harmless fault must not change the cause.
name: small backlog with two causes
seed: 3875000017
start: warm
duration: 12s
settle: 10min
cluster: { brokers: 3, controllers: 3, config: { unclean.leader.election.enable: false, log.segment.bytes: 1048576, num.io.threads: 1 } }
topics:
  a: { partitions: 2, replication.factor: 2, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: a, rate: 20/s, key: uniform(20), config: { acks: 1, enable.idempotence: false, linger.ms: 20, batch.size: 1000, request.timeout.ms: 5000, delivery.timeout.ms: 6000, buffer.memory: 40000, max.block.ms: 500 } }
  p2: { topic: a, rate: poisson(100/s), config: { acks: all, enable.idempotence: true, linger.ms: 20, batch.size: 1000, max.in.flight.requests.per.connection: 1 } }
consumers:
  g1: { topics: [a], members: 1, process: exp(2ms), commit: async, config: { auto.offset.reset: earliest, partition.assignment.strategy: roundrobin } }
  g2: { topics: [a], members: 2, process: 0ms, commit: sync, config: { auto.offset.reset: earliest, max.poll.records: 20, max.poll.interval.ms: 8000 } }
timeline:
  - { at: 9094ms, drop: BeginQuorumEpoch request, for: 13s }
