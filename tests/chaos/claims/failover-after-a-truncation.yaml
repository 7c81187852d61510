# The second cluster has two records for some source offsets. The findings add up to the redeliveries.
name: failover after a truncation
topics:
  a: { partitions: 3, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: a, rate: 400/s, key: uniform(20), config: { security.protocol: SSL, acks: 1, enable.idempotence: false, linger.ms: 0 } }
consumers:
  g1: { topics: [a], members: 3, process: 0ms, commit: async, config: { security.protocol: SSL, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, partition.assignment.strategy: roundrobin } }
timeline:
  - { at: 12365ms, power_loss: broker 2, for: 4s }
  - { at: 38800ms, fail_over: clients, offsets: synced }
monitoring:
  every: 5s
mirror:
  latency: 300ms
