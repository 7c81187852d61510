name: retention deletes records that only a follower had compacted
topics:
  trades: { partitions: 2, config: { segment.ms: 1000, retention.ms: 2000, cleanup.policy: 'compact,delete', min.cleanable.dirty.ratio: 0.1 } }
  renders: { partitions: 2 }
producers:
  trader: { topic: trades, rate: 10/s, key: uniform(5), transaction: { every: 1 records, abort: 30% }, config: { transactional.id: trader } }
  uploader: { topic: renders, rate: 10/s, key: uniform(8) }
timeline:
  - { at: 15961ms, isolate: risk/1, for: 829ms }
consumers:
  risk: { topics: [trades], members: { 1: {}, 2: { config: { auto.offset.reset: earliest, isolation.level: read_uncommitted } } }, config: { auto.offset.reset: earliest, isolation.level: read_committed } }
  renderer: { topics: [renders], members: 2, process: exp(200ms), workers: { threads: 4, order: key }, commit: sync.record, on.revoked: commit, config: { auto.offset.reset: earliest } }
