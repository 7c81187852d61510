# The backoff exceeds max.poll.interval.ms, so each commit fails and the three records are redelivered.
name: a record that is handled several times counts once
duration: 60s
settle: 0s
topics: { t: { preload: { records: 3 } } }
consumers:
  g:
    topics: [t]
    commit: sync
    deduplicate: id
    on.failure: { fail.offsets: { t-0: 1 }, retries: 1, backoff: 12s, then: skip }
    config: { auto.offset.reset: earliest, max.poll.interval.ms: 10000 }
expect:
  - failures(g) >= 6
  - given_up(g) == 1
  - deduplicated(g) == 2
