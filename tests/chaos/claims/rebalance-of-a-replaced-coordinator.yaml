# An isolated coordinator begins a rebalance, and completes it after another broker has replaced it.
name: chaos 8046887521
seed: 8046887521
start: warm
duration: 40s
settle: 15min
kafka: "3.9"
cluster: { brokers: 3, racks: [a, b], config: { unclean.leader.election.enable: false, broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 500 } }
topics:
  a: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 1, replication.factor: 2, config: { min.insync.replicas: 1 } }
  out: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  p1: { client: librdkafka, topic: b, rate: poisson(30/s), key: uniform(20), config: { acks: all, enable.idempotence: true, max.in.flight: 1, retries: 5 } }
  p2: { topic: b, rate: 100/s, key: uniform(20), config: { acks: 1, enable.idempotence: false, max.in.flight.requests.per.connection: 1 } }
consumers:
  g1: { client: librdkafka, topics: [a], process: exp(2ms), commit: async, on.revoked: 300ms, members: 1, config: { auto.offset.reset: earliest } }
  g2: { client: librdkafka, topics: [a, b], process: 1ms, commit: async, members: 3, static: true, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.interval.ms: 8000, partition.assignment.strategy: cooperative-sticky } }
timeline:
  - { at: 100ms, add_broker: 4, rack: a }
  - { at: 6972ms, crash: coordinator of g2, for: 20s }
  - { at: 14400ms, degrade: random follower of a-0, latency: +200ms, jitter: 100ms, for: 4s }
  - { at: 19650ms, reassign: b-0, to: [4, 1] }
  - { at: 24253ms, isolate: coordinator of g1, for: 8s }
  - { at: 36908ms, freeze: p2, for: 8s }
  - { at: 37865ms, reassign: a-1, to: [3, 4, 1] }
expect:
  - any: [duplicated(p1) == 0, producer_epoch(p1) > 0]
  - any: [reordered(p1) == 0, producer_epoch(p1) > 0]
