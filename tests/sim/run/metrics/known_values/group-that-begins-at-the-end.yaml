name: a new group has not skipped what was there before it
duration: 30s
topics: { t: { partitions: 2, preload: { records: 100, spacing: 1s } } }
producers: { p: { topic: t, rate: 10/s } }
consumers:
  tail: { topics: [t], start: 10s, config: { auto.offset.reset: latest } }
  seeker: { assign: [t-0], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 5s, seek: seeker/1, to: 40 }
  - { poll: seeker/1, timeout: 1s }
expect:
  - skipped(tail) == 0
  - skipped(tail, t-0) == 0
  - skipped(seeker) == 40
