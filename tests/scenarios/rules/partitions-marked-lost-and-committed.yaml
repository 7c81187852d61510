name: at_most_once and at_least_once instances crash with polled but unprocessed records
topics: { t: { partitions: 1, preload: { records: 100 } }, a: { partitions: 1 }, b: { partitions: 1 }, c: { partitions: 1 } }
pipelines:
  alo: { from: t, to: a, delivery: at_least_once, process: 100ms, start: 0s, consumer.config: { auto.offset.reset: earliest, max.poll.records: 10, session.timeout.ms: 6000 } }
  amo: { from: t, to: b, delivery: at_most_once, process: 100ms, start: 0s, consumer.config: { auto.offset.reset: earliest, max.poll.records: 10, session.timeout.ms: 6000 } }
  eos: { from: t, to: c, delivery: transactional, transaction: { every: 10 records }, process: 100ms, start: 0s, consumer.config: { auto.offset.reset: earliest, max.poll.records: 10, session.timeout.ms: 6000 } }
timeline:
  - at: 7.6s
    crash: [alo, amo, eos]
    for: 2s
duration: 40s
expect:
  - effects(alo, missing) == 0
  - effects(alo, twice) between 1 and 10
  - effects(amo, twice) == 0
  - effects(amo, missing) between 1 and 10
  - effects(eos, once) == 100
