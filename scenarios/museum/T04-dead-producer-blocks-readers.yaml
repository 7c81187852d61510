# A producer crashes with an open transaction. How long are read_committed consumers blocked?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: transaction.timeout.ms, last stable offset, LSO, open transaction blocks consumers
# keywords: read_committed consumer stalls, transactional producer crash, non-transactional records blocked
name: An open transaction blocks read_committed consumers until it times out
about: |
  For 60 to 70 s by default. read_committed consumers cannot read past the last stable offset, which is the first offset
  of the oldest open transaction. That also blocks non-transactional records from other producers. The coordinator
  aborts the transaction after transaction.timeout.ms (60 s), and it checks for timeouts every 10 s. Restarting the
  producer with the same transactional.id aborts the transaction immediately.
start: warm
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  dead: { topic: t, config: { transactional.id: dead, linger.ms: 0 } }
  plain: { topic: t, rate: 10/s, start: manual, count: 900, config: { linger.ms: 0 } }
consumers:
  careful: { assign: [t-0], config: { isolation.level: read_committed } }
timeline:
  - { begin: dead }
  - { id: opens, send: dead, values: [x], gets: ok }
  - { crash: dead }
  - { start: plain }
  - { wait: 59s }
  - expect:
      - last_stable_offset(t-0) == 0
      - delivered(careful) == 0
  - wait: transaction_state(dead) == CompleteAbort
  - wait: acked(plain) == 900
expect:
  - elapsed(opens, transaction_state(dead) == CompleteAbort) between 60s and 70.1s
  - elapsed(opens, delivered(careful) >= 1) between 60s and 70.6s
  - delivered(careful) == 900
  - log_end(t-0) == 902                         # includes x and its abort marker
labels: { careful: read_committed consumer, plain: producer without transactions }
show:
  - time until the open transaction times out: elapsed(opens, transaction_state(dead) == CompleteAbort)
  - time until a read_committed consumer gets a record: elapsed(opens, delivered(careful) >= 1)
  - time until the first later record is acknowledged: elapsed(opens, acked(plain) >= 1)
ask:
  - question: >-
      A producer crashes with an open transaction, and another writes non-transactional records to the same partition.
      When do read_committed consumers receive the first of them?
    until: opens
    answers:
      - immediately after it is written: elapsed(opens, delivered(careful) >= 1) < 10s
      - after a delay of 60 to 70 s: elapsed(opens, delivered(careful) >= 1) between 60s and 70.6s
      - only after the producer restarts: delivered(careful) == 0
    overlooked: read_committed consumers cannot read past the first record of an open transaction.
    next: How can you unblock the consumers sooner?
    next.answer: >-
      Start a producer with the same transactional.id, because initTransactions() aborts the open transaction
      immediately. An operator can also abort it with Admin.fenceProducers(). A lower transaction.timeout.ms shortens
      the wait for future crashes.
