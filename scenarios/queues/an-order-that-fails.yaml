# One message always fails. What happens to it and to later messages in Kafka, RabbitMQ, SQS and Redis?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: poison message, Kafka vs RabbitMQ, Kafka vs SQS, head-of-line blocking, requeue loop, maxReceiveCount
# keywords: delivery limit, quorum queue, SQS dead-letter queue, redrive policy, Redis Streams, share group
name: A poison message blocks a consumer group and a lone queue worker with prefetch 1, not a share group
about: |
  In a Kafka consumer group, all later orders of the partition wait until the application skips the failing one. A share
  group redelivers it, archives it after 5 deliveries, and delivers the other orders. A classic RabbitMQ queue
  redelivers it forever but also delivers the other orders. The exception is a single worker with a prefetch of 1, which
  always receives the failing order first. A quorum queue dead-letters it after 21 deliveries (delivery limit 20), and
  SQS after maxReceiveCount (10 here). A Redis stream keeps it pending until a consumer claims it. A direct call fails
  after the caller's last attempt.
start: warm
duration: 30s
settle: 0s
topics: { orders: {} }
queues: { classic: {}, alone: {}, quorum: { kind: quorum }, sqs: { kind: sqs, visibility.timeout: 1s, max.receive.count: 10 }, stream: { kind: redis } }
direct: { service: {} }
producers:
  shop: { topic: orders, rate: 100/s, count: 1000, key: sequence(1000) }
  store: { queue: [classic, alone, quorum, sqs, stream], rate: 100/s, count: 1000, key: sequence(1000) }
  caller: { queue: service, rate: 100/s, count: 1000, key: sequence(1000) }
consumers:
  kafka: { topics: [orders], on.failure: { fail.keys: [k499], then: retry } }
  classic-work: { queue: classic, members: 2, process: 1ms, on.failure: { fail.keys: [k499] } }
  alone-work: { queue: alone, process: 1ms, prefetch: 1, on.failure: { fail.keys: [k499] } }
  quorum-work: { queue: quorum, members: 2, process: 1ms, on.failure: { fail.keys: [k499] } }
  sqs-work: { queue: sqs, members: 2, process: 1ms, on.failure: { fail.keys: [k499] } }
  stream-work: { queue: stream, members: 2, process: 1ms, on.failure: { fail.keys: [k499] } }
  called: { queue: service, members: 2, process: 1ms, on.failure: { fail.keys: [k499] } }
variants:
  consumer-group: {}
  share-group:
    consumers.kafka: { share: true, on.failure: { then: release }, config: { share.acknowledgement.mode: explicit } }
expect:
  - consumer-group: [processed(kafka) == 499]
  - share-group: [processed(kafka) == 999, "deliveries(kafka, k499) == 5", archived(kafka) == 1]
  - processed(alone-work) == 499
  - processed(classic-work) == 999
  - deliveries(classic-work, k499) > 1000
  - processed(quorum-work) == 999
  - deliveries(quorum-work, k499) == 21
  - deliveries(sqs-work, k499) == 10
  - dead_lettered(sqs) == 1
  - deliveries(stream-work, k499) == 1
  - failed(caller) == 1
  - dead_lettered(quorum) == 1
show:
  - orders processed out of 1,000, Kafka: processed(kafka)
  - orders processed, classic queue, one worker, prefetch 1: processed(alone-work)
  - orders processed, classic queue, two workers: processed(classic-work)
  - deliveries of the failing order, classic queue: deliveries(classic-work, k499)
  - deliveries of the failing order, quorum queue: deliveries(quorum-work, k499)
ask:
  - question: >-
      Order 500 of 1,000 always fails. A single worker with a prefetch of 1 consumes a classic RabbitMQ queue. It
      rejects and requeues that order each time. How many orders are processed?
    answers:
      - 999: processed(alone-work) == 999
      - 499: processed(alone-work) == 499
      - 1,000: processed(alone-work) == 1000
    overlooked: A requeued message returns to its original position, which is the head of the queue.
    next: What does a quorum queue do differently?
    next.answer: >-
      A quorum queue counts the deliveries of each message. With a delivery limit of 20, it removes the order after 21
      deliveries and dead-letters it, if a dead letter exchange is configured. The other 999 orders are processed.
plots:
  - Orders processed, Kafka: processed(kafka)
  - Orders processed, classic queue with one worker: processed(alone-work)
  - Orders processed, classic queue with two workers: processed(classic-work)
