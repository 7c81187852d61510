name: the audit asked for safer topics, and somebody set min.insync.replicas to 3
duration: 40s
topics:
  orders: { partitions: 3, config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 200/s, config: { acks: all, delivery.timeout.ms: 8000, request.timeout.ms: 4000 } }
consumers:
  billing: { topics: [orders], config: { auto.offset.reset: earliest } }
timeline:
  - { id: harden, at: 8s, alter_config: orders, set: { min.insync.replicas: 3 } }
  - { id: patch, at: 15s, restart: broker 3, down: 6s }
expect:
  - failed(checkout) == 0
