# Broker 3 leads t-1 briefly with a shorter log. Broker 1 then returns, and has deleted the markers at those offsets.
name: an earlier leader returns after it has deleted markers
seed: 51
start: cold
duration: 42s
settle: 60s
cluster:
  features: {transaction.version: 2}
  config: {log.retention.check.interval.ms: 1000, log.initial.task.delay.ms: 0, log.cleaner.backoff.ms: 4000, offsets.topic.num.partitions: 3,
    transaction.state.log.num.partitions: 3, replica.lag.time.max.ms: 30000, unclean.leader.election.interval.ms: 2000,
    transaction.abort.timed.out.transaction.cleanup.interval.ms: 2000}
topics:
  t:
    partitions: 3
    replication.factor: 3
    config: {retention.ms: 4000, segment.ms: 3000, unclean.leader.election.enable: true, min.insync.replicas: 1,
      cleanup.policy: 'compact,delete', min.cleanable.dirty.ratio: 0.3, delete.retention.ms: 86400000}
producers:
  tx0:
    topic: t
    rate: 10/s
    client: java
    config: {linger.ms: 300, transactional.id: id0, transaction.timeout.ms: 6000}
    key: uniform(60)
    transaction: {every: 5 records, abort: 40%}
  plain:
    topic: t
    rate: 20/s
    client: java
    config: {linger.ms: 100, acks: 1, enable.idempotence: false, request.timeout.ms: 1000}
    key: uniform(500)
consumers:
  rc:
    topics: [t]
    client: java
    members: 1
    commit: auto
    config: {isolation.level: read_committed, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 2000}
    process: 40ms
  ru:
    topics: [t]
    client: java
    members: 1
    commit: sync
    config: {isolation.level: read_uncommitted, auto.offset.reset: earliest, session.timeout.ms: 10000, heartbeat.interval.ms: 2000}
  appa:
    topics: [t]
    client: java
    members: 1
    commit: async
    config: {isolation.level: read_uncommitted, auto.offset.reset: earliest, session.timeout.ms: 10000, heartbeat.interval.ms: 2000}
    group: mix
  appb:
    topics: [t]
    client: java
    members: 1
    commit: before
    config: {isolation.level: read_committed, auto.offset.reset: earliest, session.timeout.ms: 10000, heartbeat.interval.ms: 2000}
    group: mix
timeline:
- {at: 6006ms, power_loss: appa, for: 13778ms}
- {at: 36525ms, power_loss: followers of t-0, for: 8101ms}
expect: [skipped(mix) == 0, skipped(ru) == 69, skipped(rc) == 11]
