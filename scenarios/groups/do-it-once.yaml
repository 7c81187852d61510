# Records are redelivered after a crash, and some are in the log twice. How do I process each only once?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: deduplication, handle duplicate messages, idempotent consumer, deduplicate by offset or ID, idempotency key
# keywords: message ID, producer retry duplicates, redelivery
name: Only an ID from the producer identifies both redelivered and duplicated records
about: |
  Make the consumer idempotent: store what it has processed in the same transaction as the result, and skip those
  records. Stored offsets identify a record that is redelivered after a crash. They do not identify a duplicate from a
  producer retry (here enable.idempotence=false), because the duplicate has its own offset. An ID that the producer puts
  into the record identifies both.
start: warm
duration: 90s
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 100/s, stop: 60s, config: { enable.idempotence: false, request.timeout.ms: 2000, delivery.timeout.ms: 60000 } }
consumers:
  billing: { topics: [orders], process: 1ms, deduplicate: none }
timeline:
  - { hold: Produce response, from: broker 1, count: 3, for: 5s }  # written, but the producer times out and retries
  - { id: kill, at: 30s, crash: billing/1, for: 5s }
variants:
  no-notes: { consumers.billing.workers: 1 }
  offsets: { consumers.billing.deduplicate: offset }
  ids: { consumers.billing.deduplicate: id }
expect:
  - duplicated(checkout) >= 1
  - no-notes: processed_again(billing) > duplicated(checkout)
  - offsets: processed_again(billing) == duplicated(checkout)
  - ids: processed_again(billing) == 0
ask:
  - question: >-
      A consumer stores the offsets that it has processed and skips them when they are redelivered. Is every order
      billed once?
    until: kill
    variant: offsets
    answers:
      - no, orders after the last commit are billed twice: processed_again(billing) > duplicated(checkout)
      - yes, every order has exactly one offset: processed_again(billing) == 0
      - no, orders that the producer retried are billed twice:
          - duplicated(checkout) >= 1
          - processed_again(billing) == duplicated(checkout)
    overlooked: A duplicate in the log has its own offset.
    next: How can the consumer recognize such a duplicate?
    next.answer: >-
      The producer must put a unique ID into each record. The consumer stores that ID in the same transaction as the
      result and skips IDs that it already has. This covers both producer duplicates and redeliveries.
show:
  - records processed twice: processed_again(billing)
plots:
  - Records processed twice: processed_again(billing)
