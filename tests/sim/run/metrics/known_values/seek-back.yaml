name: a hundred records, read, sought back to 40, read to the end; then to the end
duration: 60s
settle: 0s
topics: { t: { preload: { records: 100 } } }
consumers: { g: { assign: [t-0], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 100 } } }
timeline:
  - { poll: g/1, timeout: 10s }
  - { seek: g/1, to: 40 }
  - { poll: g/1, timeout: 10s }
  - { seek: g/1, to: 99 }
  - { poll: g/1, timeout: 10s }
expect:
  - delivered(g) == 161
  - redelivered(g) == 61
  - out_of_order(g) == 59
  - skipped(g) == 0
