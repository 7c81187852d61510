# How likely is the loss of acknowledged records for each acks and min.insync.replicas?
# yaml-language-server: $schema=../scenario.schema.json
name: Two brokers shut down and one loses power, at random times
start: warm
duration: 60s
cluster: { racks: [a, b, c], network: { between.racks: +20ms } }
topics:
  orders: { partitions: 1, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 50/s }
timeline:
  # The two brokers that shut down cleanly keep their data. The third fault loses the data that is not flushed.
  - { at: 2s..20s, shutdown: random broker, for: 10s..40s }
  - { at: 2s..20s, shutdown: random broker, for: 10s..40s }
  - { at: 5s..45s, power_loss: random broker, for: 2s..10s }
variants:
  acks-0: { producers.checkout.config: { acks: 0, enable.idempotence: false } }
  acks-1: { producers.checkout.config: { acks: 1, enable.idempotence: false } }
  acks-all: {}
show:
  - Acknowledged records lost: lost(checkout)
  - Longest write outage: gap(checkout)
expect:
  - lost(checkout) == 0
sweep:
  vary:
    topics.orders.config.min.insync.replicas: [1, 2, 3]
  seeds: 1..100
