name: a follower compacts records that a reset has skipped
duration: 21s
cluster: { disk: { seek: 100us, access: random }, brokers: 3, controllers: 3, combined: true, config: { log.cleaner.backoff.ms: 2000, log.retention.check.interval.ms: 2000, security.inter.broker.protocol: SSL, unclean.leader.election.enable: false, replica.lag.time.max.ms: 2000, log.segment.bytes: 2000000, num.io.threads: 1, queued.max.requests: 2 } }
topics:
  a: { partitions: 3, replication.factor: 2, config: { compression.type: uncompressed, min.insync.replicas: 1 } }
  trades: { partitions: 2, config: { segment.ms: 1000, retention.ms: 2000, cleanup.policy: 'compact,delete', min.cleanable.dirty.ratio: 0.1 } }
  clicks: { partitions: 2 }
  totals: { partitions: 2 }
producers:
  p1: { headers: { traceparent: 55B }, payload: json, topic: a, rate: 400/s, config: { compression.type: lz4, acks: all, enable.idempotence: false, linger.ms: 0, request.timeout.ms: 5000, delivery.timeout.ms: 6000, max.in.flight.requests.per.connection: 3, buffer.memory: 40000, max.block.ms: 500 } }
  trader: { topic: trades, rate: 10/s, key: uniform(5), transaction: { every: 4s, abort: 30% }, config: { transactional.id: trader } }
timeline:
  - { at: 10910ms, cut: controller, from: controller 2, direction: in, for: 5s }
consumers:
  risk: { topics: [trades], members: { 1: {}, 2: { config: { auto.offset.reset: latest, isolation.level: read_uncommitted } } }, config: { auto.offset.reset: latest, isolation.level: read_committed } }
pipelines:
  counter: { from: [clicks], to: totals, instances: 2, group: counting, delivery: at_least_once, state.store: {}, config: { auto.offset.reset: earliest } }
