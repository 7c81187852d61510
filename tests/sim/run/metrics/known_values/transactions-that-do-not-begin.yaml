name: after an exception in beginTransaction() nothing of the block happens
duration: 30s
topics: { t: { partitions: 1 } }
producers:
  x: { topic: t, config: { transactional.id: x } }
  y: { topic: t, config: { transactional.id: y } }
consumers: { g: { topics: [t], config: { isolation.level: read_committed, auto.offset.reset: earliest } } }
timeline:
  - { at: 10s, begin: x }
  - { send: x, values: [a, b], transaction: commit, gets: IllegalStateException }
  - { send: x, values: [c] }
  - { commit: x }
  - { begin: y }
  - { send: y, records: 3, transaction: abort, gets: IllegalStateException }
  - { abort: y }
  - { send: y, values: [d], transaction: commit, gets: ok }
expect:
  - read(g) == [c, d]
  - sent(x) == 1
  - not_taken(x) == 2
  - not_taken(y) == 3
