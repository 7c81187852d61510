# A transactional producer that aborts some transactions, and a read_committed consumer.
name: memory with transactions
duration: 30s
topics: { orders: { partitions: 6 } }
producers:
  checkout:
    topic: orders
    rate: 1000/s
    key: sequence(100)
    transaction: { every: 100 records, abort: 5% }
    config: { transactional.id: checkout }
consumers:
  books: { topics: [orders], config: { auto.offset.reset: earliest, isolation.level: read_committed } }
