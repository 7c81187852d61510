name: librdkafka commits stored offsets without a poll, only if they are greater, and as they are in close()
# L-32, L-33, L-44
topics:
  t: { partitions: 1, preload: { records: 100, batch: 10 } }
consumers:
  g: { client: librdkafka, topics: [t], consume: 20, process: manual, start: 0s, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 6s, commit: g/1, gets: _NO_OFFSET }
  - { poll: g/1 }
  - { poll: g/1 }
  - { id: timer, at: 11s, seek: g/1, to: 0 }
  - { poll: g/1 }
  - { commit: g/1, gets: _NO_OFFSET }
  - { id: close, at: 22s, leave: g/1 }
  - { wait: 1s }
expect:
  - committed(g, t-0) == 40 at timer
  - committed(g, t-0) == 40 at close
  - committed(g, t-0) == 20
  - members(g) == 0
