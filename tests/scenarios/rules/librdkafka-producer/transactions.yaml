# L-25.
name: transactions commit, abort and fence
duration: 20s
topics: { t: { partitions: 2 } }
producers:
  old: { topic: t, client: librdkafka, config: { transactional.id: x } }
  new: { topic: t, client: librdkafka, config: { transactional.id: x }, start: 10s }
consumers: { g: { topics: [t], config: { isolation.level: read_committed, auto.offset.reset: earliest } } }
timeline:
  - { at: 3s, send: old, records: 10, transaction: commit, gets: ok }
  - { send: old, records: 10, transaction: abort, gets: ok }
  - { send: old, records: 1, gets: _STATE }
  - { send: old, records: 10, transaction: commit, gets: ok }
  - { at: 12s, send: new, records: 10, transaction: commit, gets: ok }
  - { send: old, records: 10, transaction: commit }
expect:
  - delivered(g) == 30
  - producer_epoch(old) == 0
  - exceptions(old, _FENCED) == 1
