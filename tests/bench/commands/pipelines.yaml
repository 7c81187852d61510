name: Two exactly-once pipelines in a row, with the crash of an instance and of a broker
duration: 60s
cluster: { brokers: 5 }
topics: { orders: { partitions: 12 }, bills: { partitions: 12 }, payments: { partitions: 12 } }
producers:
  shop: { topic: orders, instances: 2, rate: poisson(300/s), key: uniform(10000) }
pipelines:
  biller:
    from: [orders]
    to: bills
    instances: 3
    delivery: exactly_once_v2
    consumer.config: { auto.offset.reset: earliest }
  payer:
    from: [bills]
    to: payments
    instances: 3
    delivery: exactly_once_v2
    consumer.config: { auto.offset.reset: earliest, isolation.level: read_committed }
consumers:
  books: { topics: [payments], members: 2, config: { auto.offset.reset: earliest, isolation.level: read_committed } }
timeline:
  - { at: 10s, crash: biller/2, for: 15s }
  - { at: 35s, crash: broker 3, for: 15s }
