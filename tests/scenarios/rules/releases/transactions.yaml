name: a transactional pipeline works in every release that has transactions
# R4.10. Only transaction.version 2 gives each transaction a new epoch.
duration: 7s
cluster: { config: { offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3 } }
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
producers:
  p: { topic: t, rate: 5/s }
  q: { topic: u, rate: 5/s, transaction: { every: 1s }, config: { transactional.id: q } }
pipelines:
  copy: { from: [t], to: u, delivery: transactional, config: { auto.offset.reset: earliest } }
variants:
  v0-11: { kafka: "0.11" }
  v1-0: { kafka: "1.0" }
  v1-1: { kafka: "1.1" }
  v2-0: { kafka: "2.0" }
  v2-1: { kafka: "2.1" }
  v2-2: { kafka: "2.2" }
  v2-3: { kafka: "2.3" }
  v2-4: { kafka: "2.4" }
  v2-5: { kafka: "2.5" }
  v2-6: { kafka: "2.6" }
  v2-7: { kafka: "2.7" }
  v2-8: { kafka: "2.8" }
  v3-0: { kafka: "3.0" }
  v3-1: { kafka: "3.1" }
  v3-2: { kafka: "3.2" }
  v3-3: { kafka: "3.3" }
  v3-4: { kafka: "3.4" }
  v3-5: { kafka: "3.5" }
  v3-6: { kafka: "3.6" }
  v3-7: { kafka: "3.7" }
  v3-8: { kafka: "3.8" }
  v3-9: { kafka: "3.9" }
  v4-0: { kafka: "4.0" }
  v4-1: { kafka: "4.1" }
  v4-2: { kafka: "4.2" }
  v4-3: { kafka: "4.3" }
  kraft-3-0: { kafka: "3.0", cluster.controllers: 1 }
  kraft-3-2: { kafka: "3.2", cluster.controllers: 1 }
expect:
  - acked(q) == sent(q)
  - acked(copy) == acked(p)
  - duplicated(copy) == 0
  - v3-9: producer_epoch(q) == 0
  - v4-0: producer_epoch(q) > 4
