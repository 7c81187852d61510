name: the second service reads what the first one never committed
duration: 50s
topics:
  orders: { partitions: 1 }
  priced: { partitions: 1 }
  bills: { partitions: 1 }
producers:
  shop: { topic: orders, rate: 50/s, stop: 35s }
pipelines:
  pricing:
    from: [orders]
    to: priced
    delivery: transactional
    transaction: { every: 1s }
    consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 }
  billing:
    from: [priced]
    to: bills
    consumer.config: { auto.offset.reset: earliest, isolation.level: read_uncommitted }
timeline:
  - { id: dies, at: 15.5s, crash: pricing, for: 2s }
expect:
  - log_end(bills-0) == 1750
  - aborted_reads(billing-group) == 0
