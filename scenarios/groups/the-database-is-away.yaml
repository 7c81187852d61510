# My consumers' database is down for 30 s. Should failed records go to a dead letter topic?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: database outage, downstream failure, transient vs permanent error, retriable exception, exponential backoff
# keywords: dead letter queue flood, DLQ, retry in place, circuit breaker, dependency down
name: In a downstream outage, retry in place instead of dead-lettering valid records
about: |
  No. The records are valid, so every record fails until the database is back. A consumer that retries in place with
  exponential backoff waits for the end of the outage. It loses no record and keeps the order. A consumer that skips or
  dead-letters a record after one retry removes valid records as fast as they fail, here more than 500 in 30 s. A retry
  topic keeps those records but changes their order. Use the exception type to tell a bad record (permanent error) from
  an unavailable database (transient error).
start: warm
duration: 105s
topics:
  orders: { partitions: 2 }
  orders-retry: { partitions: 2 }
  orders-dlt: {}
producers:
  checkout: { topic: orders, rate: 100/s, key: sequence(50), stop: 70s }
consumers:
  billing:
    topics: [orders]
    members: 2
    process: 2ms
    commit: sync
    on.failure: { fail.during: 30s..60s, then: retry, backoff: 100ms, backoff.max: 5s }
    config: { max.poll.records: 50 }
timeline:
  - { at: 30s, note: the database fails }
  - { at: 60s, note: the database is back }
variants:
  retry: {}
  skip: { consumers.billing.on.failure: { fail.during: 30s..60s, then: skip, retries: 1 } }
  dead-letter: { consumers.billing.on.failure: { fail.during: 30s..60s, then: dead_letter(orders-dlt), retries: 1 } }
  retry-topic: { consumers.billing.on.failure: { fail.during: 30s..60s, then: retry_topics, retries: 1, retry_topics: [{ topic: orders-retry, delay: 40s }] } }
expect:
  - retry: [processed(billing) == acked(checkout), processed_out_of_order(billing) == 0]
  - skip: given_up(billing) > 20
  - dead-letter: dead_lettered(billing) > 20
  - retry-topic: [given_up(billing) == 0, processed_out_of_order(billing) > 20]
  - skip: given_up(billing) between 501 and 620
  - dead-letter: dead_lettered(billing) between 501 and 620
ask:
  - question: >-
      The consumers' database is down for 30 s. A record that fails twice goes to the dead letter topic. How many
      records end up there?
    variant: dead-letter
    answers:
      - none, because the second attempt succeeds: dead_lettered(billing) == 0
      - one per consumer, because later records wait: dead_lettered(billing) between 1 and 2
      - hundreds, because valid records fail too: dead_lettered(billing) > 20
    overlooked: The error does not depend on the record, so every record fails during the outage.
    next: How does an application tell a bad record from an unavailable database?
    next.answer: >-
      The application checks the exception type. A connection error or timeout is transient, so the consumer retries in
      place with backoff. A validation error or constraint violation is permanent, so the record goes to the dead letter
      topic.
show:
  - valid records skipped: given_up(billing)
  - valid records in the dead letter topic: dead_lettered(billing)
  - records processed out of order: processed_out_of_order(billing)
plots:
  - "Valid records skipped: given_up(billing)"
  - "Valid records in the dead letter topic: dead_lettered(billing)"
  - "Records processed out of order: processed_out_of_order(billing)"
