name: as in a lesson, few records at a time, with keys and without, in transactions, and a crash
duration: 25s
topics: { orders: { partitions: 4, config: { min.insync.replicas: 2 } }, audit: {}, payments: { partitions: 2 } }
producers:
  shop: { topic: orders, rate: 500/s, key: uniform(50), config: { acks: all } }
  log: { topic: audit, rate: 1500/s, config: { acks: 1, enable.idempotence: false } }
  probe: { topic: audit, rate: 50/s, config: { acks: 0, enable.idempotence: false } }
  bank: { topic: payments, rate: 50/s, transaction: { every: 10 records }, config: { transactional.id: bank } }
consumers:
  billing: { topics: [orders, audit], members: 2, process: exp(200us), config: { auto.offset.reset: earliest } }
  books: { topics: [payments], config: { auto.offset.reset: earliest, isolation.level: read_committed } }
timeline:
  - { wait: state(billing) == Stable }
  - { at: 15s, crash: leader of orders-0, for: 4s }
