name: an aborted value does not supersede an older one, and its abort marker stays for the horizon
cluster: { brokers: 1, controllers: 1, config: { log.cleaner.backoff.ms: 500, transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 1 } }
topics: { t: { partitions: 1, replication.factor: 1, config: { cleanup.policy: compact, internal.segment.bytes: 500, min.cleanable.dirty.ratio: 0.01 } } }
producers:
  w: { topic: t, config: { enable.idempotence: false } }
  x: { topic: t, config: { transactional.id: x } }
consumers:
  each: { assign: [t-0], start: manual, config: { auto.offset.reset: earliest } }
  good: { assign: [t-0], start: manual, config: { auto.offset.reset: earliest, isolation.level: read_committed } }
timeline:
  - { send: w, batches: [[[k, old]]] }
  - { send: x, batches: [[[k, bad]]], transaction: abort }
  - { wait: 1s }
  - { send: w, batches: [[[z1, v]], [[z2, v]], [[z3, v]], [[z4, v]], [[z5, v]], [[z6, v]], [[z7, v]], [[z8, v]]] }
  - { wait: 3s }
  - { start: [each, good] }
  - { wait: 2s }
expect:
  - read(good) == [old, v, v, v, v, v, v, v, v]
  - read(each) == [old, v, v, v, v, v, v, v, v]
