name: a group commits the records before an unreadable one, and nothing after it
duration: 8s
settle: 0s
topics: { t: { schemas: { 2: remove required } } }
producers:
  old: { topic: t, rate: 20/s, count: 10 }
  new: { topic: t, rate: 20/s, count: 10, start: 1s, schema: 2 }
consumers:
  closes: { topics: [t], start: 2s, config: { auto.offset.reset: earliest } }
  retries: { topics: [t], start: 2s, commit: sync, on.error: retry, config: { auto.offset.reset: earliest } }
  kip-848:
    topics: [t]
    start: 2s
    on.error: retry
    config: { group.protocol: consumer, auto.offset.reset: earliest, auto.commit.interval.ms: 500 }
  crashes:
    topics: [t]
    start: 2s
    commit: sync
    on.failure: { fail: unreadable, then: crash }
    config: { auto.offset.reset: earliest }
expect:
  - committed(closes, t-0) == 10
  - committed(retries, t-0) == 10
  - committed(kip-848, t-0) == 10
  - committed(crashes, t-0) == 10
  - exceptions(crashes, RecordDeserializationException) == 1
  - processed(crashes) == 10
