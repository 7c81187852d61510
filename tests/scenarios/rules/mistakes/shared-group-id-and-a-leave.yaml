name: an application misses records only between its first start and its last stop, and a redelivery reduces them
start: warm
duration: 30s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  a: { topics: [t], group: g, commit: none, config: { auto.offset.reset: earliest } }
  b: { topics: [t], group: g, commit: none, config: { auto.offset.reset: earliest } }
variants:
  b-leaves:
    timeline: [{ at: 10s, leave: b }]
  b-returns:
    timeline: [{ at: 10s, shutdown: b, for: 10s }]
  b-replaces-a:
    consumers: { a: { commit: sync, stop: 10s }, b: { commit: sync, start: 11s } }
expect:
  # a reads both partitions again from the start. The process of b ends after close(), at most one fetch wait later.
  - b-leaves: [missed(a) == 0, missed(b) between 99 and 105]
  - b-returns: missed(b) == 300  # it reads one partition from the start
  - b-replaces-a: [missed(g) == 0, delivered(g) == 600]
