# What happens if a service crashes after it writes its output but before it commits its offsets?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: crash before offset commit, consume-transform-produce, read-process-write, duplicate output
# keywords: sendOffsetsToTransaction, atomic offset commit, failure window, at-least-once
name: A crash between the output and the offset commit duplicates the whole batch
about: |
  The service reads orders and writes one bill for each. It crashes just after the last bill of its third poll reaches
  the log. With at-least-once, all ten orders of that poll are billed twice. A service that writes before it commits has
  this window in every poll, however short the window is. With at-most-once, the offsets are already committed for bills
  that are still in the producer's buffer, so those orders are never billed. A transaction commits output and offsets
  atomically (sendOffsetsToTransaction) and has neither window.
duration: 90s
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 60 } }
  bills: { assignment: [[2, 3, 1]] }
pipelines:
  biller:
    from: [orders]
    to: bills
    consumer.config: { max.poll.records: 10, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1500 }
    producer.config: { linger.ms: 5 }
timeline:
  - wait: log_end(bills-0) >= 30
  - { id: dies, crash: biller, for: 2s }
variants:
  at-least-once: { pipelines.biller.delivery: at_least_once }
  at-most-once: { pipelines.biller.delivery: at_most_once }
  transactional: { pipelines.biller.delivery: transactional, pipelines.biller.transaction: { every: 10 records } }
expect:
  - at-least-once:
      - effects(biller, twice) == 10
      - effects(biller, missing) == 0
  - at-most-once:
      - effects(biller, twice) == 0
      - effects(biller, missing) <= 30  # the polls that fit into linger.ms plus one round trip
  - transactional:
      - effects(biller, once) == 60
      - effects(biller, twice) == 0
      - effects(biller, missing) == 0
  - at-most-once: effects(biller, missing) >= 1
show:
  - records with duplicate output (batches of 10): effects(biller, twice)
  - records without output: effects(biller, missing)
plots: [effects]
ask:
  - question: >-
      A service bills ten orders at a time and then commits their offsets. It crashes just after the tenth bill is
      written. How many orders are billed twice?
    until: dies
    variant: at-least-once
    answers:
      - none, because all ten were complete: effects(biller, twice) == 0
      - one, because only the last was in flight: effects(biller, twice) == 1
      - ten, because the batch is redelivered: effects(biller, twice) == 10
    overlooked: >-
      The output and the offset commit are separate steps. After a crash between them, the whole batch is redelivered.
    next: Does a shorter time between the two steps solve the problem?
    next.answer: >-
      No. A shorter time makes duplicates less likely, but a crash can still occur between the two steps. To remove the
      window, commit the output and the offsets in one transaction.
