name: the operator's tool keeps inside the log, the admin client sets what it is told
duration: 60s
topics: { t: { partitions: 2, preload: { records: 100 } } }
consumers:
  beyond: { topics: [t], config: { auto.offset.reset: earliest } }
  named: { topics: [t], config: { auto.offset.reset: earliest } }
  below: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 20s, shutdown: [beyond, named, below] }
  - { reset_offsets: beyond, to: 5000 }
  - { reset_offsets: named, offsets: { t-0: 5000, t-1: 40 } }
  - { delete_records: t-0, before: 30 }
  - { reset_offsets: below, to: 10 }
  - { id: set, wait: 1s }
  - { start: [beyond, named, below] }
expect:
  - committed(beyond, t-0) == 100 at set
  - redelivered(beyond) == 0
  - committed(named, t-0) == 5000 at set
  - committed(named, t-1) == 40 at set
  - redelivered(named) == 130  # out of range: all that is left of t-0, and 60 of t-1
  - committed(below, t-0) == 30 at set
  - committed(below, t-1) == 10 at set
