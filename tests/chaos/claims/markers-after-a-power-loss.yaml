name: a restarted leader has lost markers that its successor keeps
cluster: { brokers: 3, racks: [a, b], config: { log.cleaner.backoff.ms: 2000, log.retention.check.interval.ms: 2000, unclean.leader.election.enable: false, log.segment.bytes: 1048576, num.io.threads: 1, queued.max.requests: 2 } }
topics:
  trades: { partitions: 2, config: { segment.ms: 1000, retention.ms: 2000, cleanup.policy: 'compact,delete', min.cleanable.dirty.ratio: 0.1 } }
producers:
  trader: { topic: trades, rate: 10/s, key: uniform(5), transaction: { every: 1 records, abort: 30% }, config: { transactional.id: trader } }
timeline:
  - { at: 18853ms, power_loss: broker 3, for: 1s }
consumers:
  risk: { topics: [trades], members: { 1: {}, 2: { config: { auto.offset.reset: earliest, isolation.level: read_uncommitted } } }, config: { auto.offset.reset: earliest, isolation.level: read_committed } }
