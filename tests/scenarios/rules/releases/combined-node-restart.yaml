# In Kafka 4.0, a controller that becomes active gives a session to its own fenced broker (KAFKA-19130).
name: a single combined node restarts cleanly
duration: 30s
cluster: { brokers: 1, controllers: 1, combined: true }
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 10/s } }
timeline:
  - { at: 10s, restart: broker 1 }
variants:
  before: { kafka: "3.9" }
  waits: { kafka: "4.0" }
  after: { kafka: "4.1" }
expect:
  - before: [gap(shop) < 7s]
  - waits: [gap(shop) > 12s]
  - after: [gap(shop) < 7s]
