# Records with acks=0 wait in a muted connection, and are lost only when the producer fails over.
name: failover of a throttled producer
seed: 7750000619
duration: 18s
settle: 10min
cluster: { brokers: 1, config: { security.inter.broker.protocol: SSL, unclean.leader.election.enable: false, log.segment.bytes: 1048576, num.io.threads: 1 } }
topics:
  a: { partitions: 3, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: b, rate: 400/s, config: { acks: 0, enable.idempotence: false, batch.size: 1000, retries: 1, buffer.memory: 40000, max.block.ms: 500 } }
  p2: { topic: a, rate: 20/s, config: { acks: 1, enable.idempotence: false, batch.size: 16384, request.timeout.ms: 5000, delivery.timeout.ms: 6000, max.in.flight.requests.per.connection: 1 } }
consumers:
  g1: { topics: [a], members: 3, process: 0ms, commit: auto, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.records: 20 } }
  g2: { topics: [a, b], members: 1, process: 1ms, commit: before, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.records: 20, partition.assignment.strategy: roundrobin } }
timeline:
  - { at: 1285ms, shutdown: mirror, for: 5s }
  - { at: 1824ms, cut: broker 1, from: controller, for: 630ms }
  - { at: 2025ms, hold: AlterPartition response, count: 14, for: 14s }
  - { at: 8528ms, quota: default client, producer_byte_rate: 5KB/s }
  - { at: 9728ms, power_loss: mirror, for: 2s }
  - { at: 15714ms, quota: g1, consumer_byte_rate: 5KB/s }
  - { at: 17235ms, quota: g1, consumer_byte_rate: none }
  - { at: 17473ms, quota: default client, producer_byte_rate: none }
  - { at: 17800ms, fail_over: clients, offsets: latest }
mirror:
  latency: 300ms
  config: { emit.checkpoints.interval.seconds: 2, sync.group.offsets.interval.seconds: 3, sync.group.offsets.enabled: true, offset.flush.interval.ms: 60000, exactly.once.source.support: enabled }
