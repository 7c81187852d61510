name: a transactional pipeline works in every release that has transactions
# R4.10. Only transaction.version 2 gives each transaction a new epoch.
duration: 10s
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
producers:
  p: { topic: t, rate: 20/s }
  q: { topic: u, rate: 10/s, transaction: { every: 1s }, config: { transactional.id: q } }
pipelines:
  copy: { from: [t], to: u, delivery: transactional, config: { auto.offset.reset: earliest } }
variants:
  v0-11: { kafka: 0.11 }
  v2-4: { kafka: 2.4 }
  v3-5: { kafka: 3.5 }
  v3-9: { kafka: 3.9 }
  v4-0: { kafka: 4.0 }
expect:
  - acked(q) == sent(q)
  - acked(copy) == acked(p)
  - duplicated(copy) == 0
  - v3-9: producer_epoch(q) == 0
  - v4-0: producer_epoch(q) > 5
