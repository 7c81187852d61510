# How do I handle a record that always fails?
# yaml-language-server: $schema=../scenario.schema.json
name: Retries and dead letter topics
about: >-
  A partition is processed in order, so one bad record blocks all records behind it.
step:
  idea: >-
    A poison pill is a record whose processing always fails. In a consumer group, Kafka does not retry or skip a failed
    record, so the application must decide. It can retry in place, or write the record to a retry topic for a later
    attempt, or to a dead letter topic for a person to check.
  interview: >-
    I retry temporary errors a few times, and then send the record to a dead letter topic, so that the partition
    continues. Retry topics avoid blocking, but they change the order of the records of a key.
  try: with a dead letter topic
  tried: >-
    After two retries, the consumer writes the record to orders-dlt and continues with c.
ask:
  - question: >-
      The record bad always fails, and the consumer retries it until it succeeds. What happens to c?
    until: now
    variant: original
    answers:
      - it is processed: processed(billing) == 2
      - it waits behind the bad record: processed(billing) == 1
variants:
  original: {}
  changed:
    consumers.billing.on.failure: { retries: 2, then: dead_letter(orders-dlt) }
expect:
  - original:
      - processed(billing) == 1
  - changed:
      - dead_lettered(billing) == 1
      - lag(billing) == 0
settle: 0s
topics: { orders: { assignment: [[1]] }, orders-dlt: { assignment: [[1]] } }
producers: { shop: { topic: orders } }
consumers:
  billing: { topics: [orders], commit: sync, start: manual, on.failure: { fail.offsets: { orders-0: 1 } }, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, values: [a, bad, c] }
  - wait: 1s
  - { id: now, start: billing }
  - wait: 20s
