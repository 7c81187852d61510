# A worker crashes with unacknowledged messages. When do Kafka, RabbitMQ, SQS and Redis redeliver them?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: visibility timeout, unacknowledged messages, redelivery, worker crash, Kafka vs SQS, Kafka vs RabbitMQ
# keywords: Redis Streams, XAUTOCLAIM, pending entries list, requeue, task queue, share group
name: A crashed worker's messages are redelivered at once, after a timeout, or never
about: |
  Each worker takes ten orders, needs 20 ms for each, and acknowledges them together. One worker crashes after six
  orders of its third batch, so a redelivery repeats those six. RabbitMQ detects the closed connection and requeues the
  ten orders immediately, and so does a Kafka share group. SQS waits for the visibility timeout (30 s). A Kafka consumer
  group waits for session.timeout.ms (45 s), and its second worker is idle until then, because a partition has only one
  consumer. Redis Streams keeps the orders pending until another consumer claims them (XAUTOCLAIM).
duration: 120s
topics: { orders: { assignment: [[1, 2, 3]], preload: { records: 1000, spacing: 1ms } } }
queues: { rabbit: {}, sqs: { kind: sqs }, stream: { kind: redis }, claimed: { kind: redis } }
producers:
  store: { queue: [rabbit, sqs, stream, claimed], rate: 1000/s, burst: 1000, count: 1000 }
consumers:
  kafka: { topics: [orders], members: 2, process: 20ms, commit: sync, config: { max.poll.records: 10 } }
  rabbit-work: { queue: rabbit, members: 2, process: 20ms, prefetch: 10, confirm: together, start: 10s }
  sqs-work: { queue: sqs, members: 2, process: 20ms, prefetch: 10, confirm: together, start: 10s }
  stream-work: { queue: stream, members: 2, process: 20ms, prefetch: 10, confirm: together, start: 10s }
  claimed-work: { queue: claimed, members: 2, process: 20ms, prefetch: 10, confirm: together, start: 10s, claim: 60s }
timeline:
  - { id: begun, wait: delivered(kafka) > 0 }
  - { id: kill-kafka, after: begun, delay: 538ms, crash: kafka/1 }
  - { id: kill, at: 10.533s, crash: [rabbit-work/1, sqs-work/1, stream-work/1, claimed-work/1] }
variants:
  consumer-group: { consumers.kafka.config: { auto.offset.reset: earliest, partition.assignment.strategy: range } }
  share-group: { consumers.kafka: { share: true, start: 0s, config: { share.auto.offset.reset: earliest, share.acquire.mode: record_limit } } }
expect:
  - processed(kafka) == 1006
  - consumer-group: ["elapsed(kill-kafka, redelivered(kafka) > 0) between 42s and 50s", delivered(kafka) == 30 at kill-kafka]
  - share-group: ["elapsed(kill-kafka, redelivered(kafka) > 0) < 0.5s"]
  - processed(rabbit-work) == 1006
  - elapsed(kill, redelivered(rabbit-work) > 0) < 0.3s
  - processed(sqs-work) == 1006
  - elapsed(kill, redelivered(sqs-work) > 0) between 29s and 30s
  - processed(stream-work) == 996
  - processed(claimed-work) == 1006
  - elapsed(kill, redelivered(claimed-work) > 0) between 59s and 60s
show:
  - time until redelivery, Kafka: elapsed(kill-kafka, redelivered(kafka) > 0)
  - ... RabbitMQ: elapsed(kill, redelivered(rabbit-work) > 0)
  - ... SQS: elapsed(kill, redelivered(sqs-work) > 0)
  - ... Redis stream: elapsed(kill, redelivered(stream-work) > 0)
  - ... Redis stream, claimed after 60 s: elapsed(kill, redelivered(claimed-work) > 0)
ask:
  - question: >-
      A consumer of a Redis stream crashes with ten unacknowledged orders. The other consumer only reads new entries.
      When does it receive those ten?
    until: kill
    answers:
      - immediately: elapsed(kill, redelivered(stream-work) > 0) < 0.3s
      - after 30 s: elapsed(kill, redelivered(stream-work) > 0) between 29s and 30s
      - never: redelivered(stream-work) == 0
    overlooked: Redis records which consumer has the pending entries, but it never reassigns them by itself.
    next: What triggers the redelivery in RabbitMQ, SQS and Kafka, and when?
    next.answer: >-
      RabbitMQ requeues the orders as soon as the connection closes, and so does a Kafka share group. SQS redelivers
      them when the visibility timeout (30 s) expires. A Kafka consumer group reassigns the partition after
      session.timeout.ms (45 s).
plots: [redelivered]
labels: { kafka: Kafka, rabbit-work: RabbitMQ, sqs-work: SQS, stream-work: Redis, claimed-work: Redis with claims }
