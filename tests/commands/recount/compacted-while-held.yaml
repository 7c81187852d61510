name: Compaction replaces the records that two crashed members held
start: warm
duration: 30s
cluster: { config: { log.cleaner.backoff.ms: 1000 } }
topics: { prices: { config: { cleanup.policy: compact, segment.ms: 1000 } } }
producers: { feed: { topic: prices, rate: 20/s, key: uniform(5) } }
consumers:
  late: { topics: [prices], process: 60ms, commit: sync, config: { session.timeout.ms: 15000 } }
  early: { topics: [prices], process: 60ms, commit: before, config: { session.timeout.ms: 15000 } }
timeline: [{ at: 5s, crash: late, for: 1s }, { at: 5s, crash: early, for: 1s }]
