# Two workers share the messages, and one message is slow. Do Kafka, RabbitMQ and SQS keep the order?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: ordering with competing consumers, Kafka vs RabbitMQ ordering, prefetch, SQS FIFO, single active consumer
# keywords: message group ID, Kafka vs SQS, work queue, slow message, Redis Streams, share group
name: With two workers, a Kafka consumer group keeps the order but a plain queue does not
about: |
  Five customers place orders in turn. One order takes 995 ms, and all others take 1 ms. In a Kafka consumer group a
  customer's orders are in one partition with one consumer, so later orders wait and stay in sequence. In a share group
  with one partition, both workers receive them, so they do not. A RabbitMQ queue delivers the next order to any worker
  with free capacity. Later orders overtake the slow one and all orders that its worker has prefetched, so the prefetch
  limit determines how many are late. A single active consumer keeps the sequence but leaves the second worker idle. An
  SQS FIFO queue keeps it per customer (message group); a standard queue does not guarantee it.
start: warm
duration: 20s
topics: { orders: { partitions: 2 } }
queues: { one: {}, ten: {}, unlimited: {}, single: { single.active.consumer: true }, fifo: { kind: sqs, fifo: true }, stream: { kind: redis } }
producers:
  shop: { topic: orders, rate: 100/s, count: 1000, key: sequence(5) }
  store: { queue: [one, ten, unlimited, single, fifo, stream], rate: 100/s, count: 1000, key: sequence(5) }
consumers:
  kafka: { topics: [orders], members: 2, process: 1ms, deduplicate: id }
  prefetch-1: { queue: one, members: 2, process: 1ms, prefetch: 1 }
  prefetch-10: { queue: ten, members: 2, process: 1ms, prefetch: 10 }
  no-limit: { queue: unlimited, members: 2, process: 1ms }
  single-active: { queue: single, members: 2, process: 1ms }
  by-customer: { queue: fifo, members: 2, process: 1ms }
  redis-group: { queue: stream, members: 2, process: 1ms }
timeline:
  - { id: hard, at: 0s, slow: kafka, process: 995ms }
  - { when: delivered(kafka) > 0, undo: hard }
  - { at: 0s, slow: [prefetch-1, prefetch-10, no-limit, single-active, by-customer, redis-group], process: 995ms, for: 9ms }
variants:
  consumer-group: {}
  share-group: { topics.orders.partitions: 1, consumers.kafka.share: true }
expect:
  - processed(kafka) == 1000
  - consumer-group: [processed_out_of_order(kafka) == 0, "end_to_end(kafka, max) > 900ms"]
  - share-group: [processed_out_of_order(kafka) > 0]
  - processed_out_of_order(prefetch-1) == 1
  - processed_out_of_order(prefetch-10) == 10
  - processed_out_of_order(no-limit) == 50
  - processed_out_of_order(single-active) == 0
  - processed_out_of_order(by-customer) == 0
  - processed_out_of_order(redis-group) == 1
show:
  - orders processed out of sequence, Kafka keyed by customer: processed_out_of_order(kafka)
  - ... RabbitMQ, prefetch 1: processed_out_of_order(prefetch-1)
  - ... RabbitMQ, no prefetch limit: processed_out_of_order(no-limit)
  - ... RabbitMQ, single active consumer: processed_out_of_order(single-active)
ask:
  - question: >-
      Two workers share a RabbitMQ queue with no prefetch limit. It receives 100 orders/s, and one order takes a second.
      How many orders are processed after a later order of the same customer?
    answers:
      - none: processed_out_of_order(no-limit) == 0
      - exactly one: processed_out_of_order(no-limit) == 1
      - about fifty: processed_out_of_order(no-limit) between 40 and 60
    overlooked: The queue keeps sending every second order to the busy worker. Those orders wait behind the slow one.
    next: Which two options keep the order, and what does each cost?
    next.answer: >-
      A single active consumer keeps all orders in sequence, but the second worker is idle. Grouping by customer, with
      Kafka keys or SQS FIFO message groups, keeps each customer's orders in sequence. A slow order then delays its
      partition or message group.
plots: [values]
