name: an application that ends none of its transactions in time
duration: 61s
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, rate: 10/s, transaction: { every: 10 records, hang: 100% }, config: { transactional.id: p, transaction.timeout.ms: 5000 } }
consumers: { g: { assign: [t-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } } }
timeline:
  - { at: 4s, expect: open_transactions(t-0) == 1 }
expect:
  - in_log(p) between 60 and 70               # ten records, then ten seconds of nothing
  - exceptions(p) == 0
  - delivered(g) == 0
  - open_transactions(t-0) == 0
