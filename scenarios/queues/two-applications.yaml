# Two applications each need every order. How do I set that up in Kafka and in RabbitMQ?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: fan-out, publish-subscribe vs point-to-point, Kafka vs RabbitMQ, competing consumers, topic vs queue
# keywords: multiple subscribers, fanout exchange, shared queue, broadcast, Redis Streams, share group
name: Each application gets all orders with its own group or queue, but only half from a shared queue
about: |
  In Kafka, give each application its own consumer group. Both groups read the same log, which stores each order once. A
  queue delivers each message to only one of its consumers. Each application therefore needs its own queue, and each
  order is stored in both. If two applications share one RabbitMQ queue, each receives every second order. With direct
  calls the sender must call both services, and calls to a service that is down fail. A Kafka share group
  divides the orders among its members like a queue. Each application needs its own share group, but no second topic.
start: warm
duration: 60s
topics: { orders: {} }
queues: { for-billing: {}, for-audit: {}, shared: {}, stream: { kind: redis } }
direct: { billing-service: {}, audit-service: {} }
producers:
  shop: { topic: orders, rate: 100/s, count: 1000 }
  store: { queue: [for-billing, for-audit, shared, stream], rate: 100/s, count: 1000 }
  caller: { queue: billing-service, rate: 100/s, count: 1000 }
  caller-of-nobody: { queue: audit-service, rate: 100/s, count: 1000 }
consumers:
  billing: { topics: [orders] }
  audit: { topics: [orders] }
  own-billing: { queue: for-billing }
  own-audit: { queue: for-audit }
  half-billing: { queue: shared }
  half-audit: { queue: shared }
  stream-billing: { queue: stream }
  stream-audit: { queue: stream }
  called: { queue: billing-service }
variants:
  consumer-group: {}
  share-group:
    consumers.billing: { share: true }
    consumers.audit: { share: true }
    consumers.both: { topics: [orders], share: true, members: 2 }
expect:
  - share-group: [delivered(both) == 1000, delivered(both/1) < 1000, delivered(both/2) < 1000]
  - delivered(billing) == delivered(audit)
  - delivered(audit) == 1000
  - delivered(own-audit) == 1000
  - delivered(half-billing) == 500
  - delivered(half-audit) == 500
  - delivered(stream-audit) == 1000
  - acked(caller) == 1000
  - failed(caller-of-nobody) == 1000
show:
  - orders delivered to billing, own Kafka group: delivered(billing)
  - ... to billing, own RabbitMQ queue: delivered(own-billing)
  - ... to billing, shared queue: delivered(half-billing)
  - ... to audit, shared queue: delivered(half-audit)
  - without a broker, failed calls to a service that is down: failed(caller-of-nobody)
ask:
  - question: >-
      Two applications each need every order, and both consume the same RabbitMQ queue. 1,000 orders arrive. How many
      does the billing application receive?
    variant: consumer-group
    answers:
      - all of them: delivered(half-billing) == 1000
      - half of them: delivered(half-billing) == 500
      - none of them: delivered(half-billing) == 0
    overlooked: A queue delivers each message to only one of its consumers.
    next: What is the correct setup in RabbitMQ, and what is it in Kafka?
    next.answer: >-
      In RabbitMQ, give each application its own queue, and bind both queues to the same exchange, such as a fanout
      exchange. In Kafka, use one topic and give each application its own group.id.
plots: [values]
