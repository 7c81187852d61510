name: markers and aborted records are not skipped, also after retention has deleted them
start: warm
duration: 45s
cluster: { config: { log.retention.check.interval.ms: 1000 } }
topics: { t: { config: { retention.ms: 5000, segment.ms: 5000 } } }
producers:
  p: { topic: t, rate: 1/s, transaction: { every: 1 records }, config: { transactional.id: p } }
  q: { topic: t, config: { transactional.id: q, linger.ms: 0 } }
consumers:
  healthy: { topics: [t], config: { isolation.level: read_committed } }
  committed: { topics: [t], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
  uncommitted: { topics: [t], config: { auto.offset.reset: earliest } }
  shared: { topics: [t], share: true, config: { share.isolation.level: read_committed } }
  late: { topics: [t], start: 30s, config: { isolation.level: read_committed, auto.offset.reset: earliest } }
  newest: { topics: [t], start: 30s, config: { isolation.level: read_committed } }
timeline:
  - { at: 10s, shutdown: [committed, uncommitted, shared], for: 30s }
  - { at: 12s, begin: q }
  - { send: q, records: 7 }
  - { abort: q }
expect:  # the figures of each group add up to the 45 committed records, and for `uncommitted` to 7 more
  - sent(p) == 45
  - delivered(healthy) == 45
  - skipped(healthy) == 0
  - delivered(committed) == 17
  - skipped(committed) == 28
  - delivered(uncommitted) == 17
  - skipped(uncommitted) == 35
  - delivered(shared) == 23
  - skipped(shared) == 22
  - delivered(late) == 18
  - deleted_before_start(late) == 27
  - delivered(newest) == 11
  - before_start(newest) == 34
