# Can a new application read orders that were already processed in Kafka, RabbitMQ, SQS or Redis Streams?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: Kafka vs RabbitMQ, Kafka vs SQS, log vs queue, message queue, replay, Redis Streams, late subscriber
# keywords: message history, deleted after acknowledgement, SQS retention, share group replay
name: A log can be replayed, but a queue deletes acknowledged messages
about: |
  In Kafka and Redis Streams it can, because reading deletes nothing. A new consumer group receives all 1,000 orders if
  it starts from the beginning (in Kafka, auto.offset.reset=earliest). RabbitMQ and SQS queues delete a message once it
  is acknowledged, so a new consumer receives only unconsumed messages. SQS deletes those too after its retention
  period: 60 s here, and 4 days by default. A Kafka share group acknowledges each record like a queue, but deletes
  none. A new member of that group receives no acknowledged order, but a new share group can receive all 1,000.
start: warm
duration: 120s
topics: { orders: {} }
queues: { rabbit: {}, untouched: {}, sqs: { kind: sqs }, forgotten: { kind: sqs, retention: 60s }, stream: { kind: redis } }
producers:
  shop: { topic: orders, rate: 100/s, count: 1000 }
  store: { queue: [rabbit, untouched, sqs, forgotten, stream], rate: 100/s, count: 1000 }
consumers:
  billing: { topics: [orders] }
  audit: { topics: [orders], start: 60s }
  audit-by-default: { topics: [orders], start: 60s }
  rabbit-billing: { queue: rabbit }
  rabbit-audit: { queue: rabbit, start: 60s }
  untouched-audit: { queue: untouched, start: 90s }
  sqs-billing: { queue: sqs }
  sqs-audit: { queue: sqs, start: 60s }
  forgotten-audit: { queue: forgotten, start: 90s }
  stream-audit: { queue: stream, start: 60s }
  stream-new: { queue: stream, start: 60s, from: new }
variants:
  consumer-group:
    consumers.audit.config: { auto.offset.reset: earliest }
  share-group:
    consumers.billing: { share: true, members: { 1: {}, 2: { start: 60s } } }
    consumers.audit: { share: true, config: { share.auto.offset.reset: earliest } }
    consumers.audit-by-default.share: true
expect:
  - share-group: [delivered(billing/1) == 1000, delivered(billing/2) == 0]
  - delivered(audit) == 1000
  - delivered(audit-by-default) == 0
  - delivered(rabbit-audit) == 0
  - delivered(untouched-audit) == 1000
  - delivered(sqs-audit) == 0
  - delivered(forgotten-audit) == 0
  - delivered(stream-audit) == 1000
  - delivered(stream-new) == 0
show:
  - orders delivered to a new Kafka group, earliest: delivered(audit)
  - ... with the default, latest: delivered(audit-by-default)
  - ... to a second consumer of a RabbitMQ queue: delivered(rabbit-audit)
  - ... to the first consumer of an SQS queue, after retention: delivered(forgotten-audit)
  - ... to a new group of a Redis stream: delivered(stream-audit)
ask:
  - question: >-
      The billing service has processed 1,000 orders from a RabbitMQ queue. The audit service then starts as a second
      consumer of that queue. How many orders does it receive?
    variant: consumer-group
    answers:
      - all of them: delivered(rabbit-audit) == 1000
      - half of them: delivered(rabbit-audit) == 500
      - none of them: delivered(rabbit-audit) == 0
    overlooked: A queue deletes each message once it is acknowledged.
    next: How many does a new consumer group receive in Kafka?
    next.answer: >-
      A new consumer group receives all 1,000 orders with auto.offset.reset=earliest, because reading deletes nothing.
      With the default, latest, it receives none of them and starts with the next new order.
plots: [values]
