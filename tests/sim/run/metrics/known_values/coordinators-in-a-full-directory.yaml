name: brokers with two directories lose them in the middle of transactions
duration: 8s
settle: 0s
cluster: { disk: { dirs: 2, capacity: 300KB } }
topics: { a: { partitions: 6 } }
producers:
  src: { topic: a, rate: 200/s, value.size: "uniform(100B, 2KB)", key: uniform(20),
         transaction: { every: 10 records }, config: { transactional.id: src } }
consumers: { g: { topics: [a], config: { isolation.level: read_committed, auto.offset.reset: earliest } } }
expect:
  - acked(src) between 100 and 700
