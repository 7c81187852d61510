name: currentLag() of a reader of committed records ends at the last stable offset
# SubscriptionState.partitionLag: READ_COMMITTED: lastStableOffset - position
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { transactional.id: p, linger.ms: 0 } }
  q: { topic: t, config: { linger.ms: 0 } }
consumers:
  g: { assign: [t-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - wait: producer_epoch(p) == 0
  - { send: q, values: [a] }
  - { begin: p }
  - { send: p, values: [b] }
  - { send: q, values: [c, d] }
  - { id: open, wait: 2s }
  - { commit: p }
  - { wait: 1s }
expect:
  - current_lag(g/1, t-0) == 0 at open
  - records_lag(g/1, t-0) == 0 at open
  - position(g/1, t-0) == 1 at open
  - read(g) == [a, b, c, d]
