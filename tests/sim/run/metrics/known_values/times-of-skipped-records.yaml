name: skipped records and split keys count at the time at which they occur
duration: 20s
topics: { t: { preload: { records: 100 } }, k: {} }
producers: { p: { topic: k, rate: 10/s, key: sequence(10), config: { metadata.max.age.ms: 500 } } }
consumers:
  g: { assign: [t-0], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 10 } }
timeline:
  - { at: 1s, poll: g/1, timeout: 1s }
  - { at: 3s, add_partitions: k, to: 4 }
  - { id: jump, at: 5s, seek: g/1, to: 60 }
  - { at: 6s, poll: g/1, timeout: 1s }
expect:
  - skipped(g) == 0 before jump
  - skipped(g) == 50 before 7s
  - anomalies(poll-skip) == 50 from 4s to 7s
  - anomalies(poll-skip) == 0 after 7s
  - split_keys(p) == 0 before 3s
  - split_keys(p) > 0 before 10s
  - split_keys(p) == 0 after 10s
