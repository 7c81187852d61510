# How do at-least-once, at-most-once and exactly-once differ when a service crashes in mid-batch?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: delivery semantics, exactly-once, at-least-once, at-most-once, delivery guarantees, EOS
# keywords: consume-transform-produce, read-process-write
name: After a crash, at-least-once repeats, at-most-once loses, exactly-once does neither
about: |
  The service crashes after it has billed part of a batch of ten orders. At-least-once commits offsets after the output.
  The restarted service processes all ten again, so some are billed twice. At-most-once commits offsets before
  processing. The restarted service starts after the batch, so the remaining orders are never billed. Exactly-once
  commits output and offsets in one transaction. The partial output is aborted, and all ten are billed once. Without a
  failure, all three give the same result. The delivery semantics decide only what a crash does.
duration: 90s
topics: { orders: { assignment: [[1, 2, 3]], preload: { records: 60 } }, bills: { assignment: [[2, 3, 1]] } }
pipelines:
  biller:
    from: [orders]
    to: bills
    process: 100ms
    consumer.config: { max.poll.records: 10, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 }
    producer.config: { linger.ms: 0 }
consumers:
  books: { assign: [bills-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - wait: log_end(bills-0) >= 26  # within the third batch, even if two transaction markers use offsets
  - { id: dies, crash: biller, for: 2s }
variants:
  at-least-once: { pipelines.biller.delivery: at_least_once }
  at-most-once: { pipelines.biller.delivery: at_most_once }
  transactional: { pipelines.biller.delivery: transactional, pipelines.biller.transaction: { every: 10 records } }
expect:
  - at-least-once: ["effects(biller, twice) between 1 and 9", "effects(biller, missing) == 0", delivered(books) > 60]
  - at-most-once:
      - effects(biller, twice) == 0
      - effects(biller, missing) between 1 and 9
      - delivered(books) < 60
  - transactional:
      - effects(biller, once) == 60
      - effects(biller, twice) == 0
      - effects(biller, missing) == 0
      - delivered(books) == 60
      - aborted_reads(books) == 0
show:
  - records with duplicate output: effects(biller, twice)
  - records without output: effects(biller, missing)
plots: [effects]
ask:
  - question: >-
      A service bills a batch of ten orders one by one and then commits their offsets. It crashes in the middle of the
      batch. What happens to the ten orders?
    until: dies
    variant: at-least-once
    answers:
      - all are billed, and none is billed twice:
          - effects(biller, twice) == 0
          - effects(biller, missing) == 0
      - all are billed, and some are billed twice:
          - effects(biller, twice) between 1 and 9
          - effects(biller, missing) == 0
      - some are not billed, and none is billed twice: effects(biller, missing) > 0
    overlooked: The restarted service resumes from the last committed offset and writes all later output again.
    next: What happens if the service commits first?
    next.answer: >-
      The restarted service resumes after the batch, so the orders that it had not billed before the crash are never
      billed. No order is billed twice. This is at-most-once delivery.
