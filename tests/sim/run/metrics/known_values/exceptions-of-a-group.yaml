name: exceptions without a name are the sum of their kinds
duration: 100s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 200/s, start: 8s } }
consumers:
  g: { topics: [t], members: 2, process: 4ms, commit: sync, config: { auto.offset.reset: earliest, max.poll.records: 100 } }
timeline:
  - { id: nap, at: 20.15s, freeze: g/1, for: 60s }
expect:
  - exceptions(g, CommitFailedException) == 1
  - exceptions(g) - exceptions(g, TimeoutException) == 1
  - exceptions(g/1) == exceptions(g)
  - exceptions(g/2) == 0
