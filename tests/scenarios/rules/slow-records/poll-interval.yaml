name: a record that is slower than max.poll.interval.ms blocks its partition, unless only its first attempt is slow
duration: 100s
settle: 0s
topics:
  t: { preload: { records: 100 } }
consumers:
  g:
    topics: [t]
    members: 2
    commit: sync
    slow.records: { offsets: { t-0: 37 }, process: 15s }
    config: { auto.offset.reset: earliest, max.poll.interval.ms: 10000 }
variants:
  always: {}
  once: { consumers.g.slow.records.times: 1 }
expect:
  - always: ["committed(g, t-0) == none", "exceptions(g, CommitFailedException) > 3"]
  - once: ["committed(g, t-0) == 100", "exceptions(g, CommitFailedException) == 1", "redelivered(g) == 100"]
