# How does Kafka differ from a message queue?
# yaml-language-server: $schema=../scenario.schema.json
name: Kafka and message queues
about: >-
  A queue gives each message to one consumer and deletes it when that consumer is done. Kafka still has the records, and
  each consumer tracks by itself how far it has read.
step:
  idea: >-
    A message queue, such as RabbitMQ, also decouples services. Its records are called messages. Here three orders were
    written to a Kafka topic, and three to a queue. The service "billing" has read them from both. The picture shows
    only the topic.
  interview: >-
    A queue deletes a message once it is processed, and its consumers compete for messages. Kafka keeps records in an
    ordered log, so many applications can read the same data and can read it again.
  try: with "billing" starting to read the queue after "audit"
  tried: >-
    The service "audit" gets the three messages from the queue, so the service "billing" gets none.
ask:
  - question: >-
      Now the new service "audit" starts to read the queue, and the topic from its beginning. How many old orders does
      it get?
    until: now
    variant: original
    answers:
      - none from either: delivered(audit) == 0
      - 3 from Kafka and none from the queue: delivered(audit) - delivered(queue-audit) == 3
      - 3 from each: delivered(queue-audit) == 3
variants:
  original: {}
  changed:
    consumers.queue-billing.start: 6s
expect:
  - original:
      - delivered(audit) - delivered(queue-audit) == 3
      - delivered(audit) == 3
  - changed:
      - delivered(queue-audit) == 3
      - delivered(queue-billing) == 0
show:
  - old orders from Kafka: delivered(audit)
  - old orders from the queue: delivered(queue-audit)
start: warm
settle: 0s
topics: { orders: { assignment: [[1]] } }
queues: { jobs: {} }
producers:
  shop: { topic: orders }
  queue-shop: { queue: jobs, rate: 10/s, count: 3 }
consumers:
  billing: { assign: [orders-0], commit: none }
  audit: { assign: [orders-0], commit: none, config: { auto.offset.reset: earliest }, start: manual }
  queue-billing: { queue: jobs }
  queue-audit: { queue: jobs, start: 3s }
duration: 8s
timeline:
  - { send: shop, values: [a, b, c] }
  - { id: now, at: 3s, start: audit }
