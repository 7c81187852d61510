name: a group comes back when its commits have expired, and begins at the start
duration: 400s
cluster: { config: { offsets.retention.check.interval.ms: 30000, offsets.retention.minutes: 1 } }
topics:
  old: { preload: { records: 100, spacing: 1s } }
  new: {}
producers: { p: { topic: new, rate: 10/s, count: 100 } }
consumers:
  x: { topics: [old, new], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 40s, shutdown: x }
  - { id: n, at: 80s, note: n }
  - { id: m, at: 180s, note: m }
  - { at: 200s, start: x }
expect:
  - committed(x, old-0) == 100 at n
  - committed(x, new-0) == none at m
  - delivered(x) == 400
  - redelivered(x) == 200
