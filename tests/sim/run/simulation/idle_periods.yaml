# Each variant has idle periods that a run skips. idle_skip_test.cpp compares its outcome with that of a full run.
name: idle periods
duration: 70min
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 2/h, key: uniform(1) } }
consumers: { g: { topics: [t], members: 2, config: { auto.offset.reset: earliest } } }
variants:
  classic-group: {}
  consumer-protocol:
    consumers.g.config.group.protocol: consumer
  slow-heartbeats:
    consumers.g.config.heartbeat.interval.ms: 100000
    consumers.g.config.session.timeout.ms: 250000
  retention:
    topics.t.config: { retention.ms: 1000000 }
  retention-with-frequent-checks:
    topics.t.config: { retention.ms: 1000000 }
    cluster.config: { log.retention.check.interval.ms: 20000 }
  compaction:
    topics.t.config: { cleanup.policy: compact, segment.ms: 60000, min.compaction.lag.ms: 2500000,
      min.cleanable.dirty.ratio: 0.01 }
    duration: 100min
  offset-expiry:
    cluster.config: { offsets.retention.minutes: 25 }
    timeline:
      - { at: 1min, shutdown: g/1 }
      - { at: 1min, shutdown: g/2 }
      - { at: 65min, start: g/1 }
  transactions:
    producers.p.transaction: { every: 1s }
    producers.p.config: { transactional.id: p }
    consumers.g.config.isolation.level: read_committed
  transactional-id-expiry:
    producers.p.transaction: { every: 1s }
    producers.p.config: { transactional.id: p }
    cluster.config: { transactional.id.expiration.ms: 1200000, transaction.remove.expired.transaction.cleanup.interval.ms: 200000 }
  faults-after-idle-periods:
    timeline:
      - { at: 25min, crash: coordinator of g, for: 30s }
      - { at: 1802s, crash: g/1 }
      - { at: 55min, power_loss: broker 1, for: 1min }
  recurring-idle-periods:  # from the third one on, the run knows the roles of the instants
    duration: 190min
    topics.t.config: { retention.ms: 4000000 }
    timeline:
      - { at: 9002s, crash: g/1 }
      - { at: 185min, power_loss: broker 1, for: 1min }
  controller-quorum:
    cluster.controllers: 3
    timeline:
      - { at: 50min, crash: active controller, for: 30s }
  zookeeper-mode:
    kafka: "3.9"
    cluster.zookeeper: 3
    timeline:
      - { at: 50min, crash: broker 2, for: 1min }
