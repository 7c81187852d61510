# yaml-language-server: $schema=../scenario.schema.json
name: acks=1 loses acknowledged records when the leader dies
about: |
  The leader acknowledges alone. What its followers had not fetched when it died was promised to the application and is gone.
duration: 30s                      # traffic runs this long; then links heal and the cluster must settle
cluster: { brokers: 3, racks: [a, b, c] }
topics:
  orders: { partitions: 1, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 2000/s, value.size: 512B, config: { acks: all } }
consumers:
  billing: { topics: [orders], members: 2, process: "lognormal(1ms, p99 4ms)", config: { auto.offset.reset: earliest } }
timeline:
  - { at: 8s, freeze: followers of orders-0, for: 3s }
  - { id: kill, at: 10s, crash: leader of orders-0, for: 8s }
variants:                          # the same story told again with a few settings changed: the verdict sets them side by side
  acks-all: {}
  acks-1: { producers.checkout.config: { acks: 1, enable.idempotence: false } }
expect:
  - elapsed(kill, leader(orders-0) == 2) between 7s and 10.2s
  - unavailable(orders-0) < 12s
  - acks-all: lost(checkout) == 0
  - acks-1: lost(checkout) > 3000
