# Does idempotence prevent a duplicate if the producer restarts and sends the same record again?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: duplicates after producer restart, limits of idempotence, producer session, new producer id, PID
# keywords: producer crash, application-level resend, idempotence across restarts
name: Idempotence does not prevent duplicates across a producer restart
about: |
  No. Each producer instance gets a new producer id, and its sequence numbers start at 0. The broker therefore sees the
  resent record as the first record of a different producer. Idempotence covers only the internal retries of one
  producer instance. To handle restarts, give each record a unique id that consumers use to deduplicate. Or use a
  transaction that commits the records together with the progress through their source.
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, config: { acks: all, linger.ms: 0 } }
timeline:
  - { at: 2s, send: checkout, values: [r0], wait: false }
  - { wait: log_end(orders-0) == 1 }
  - { id: kill, crash: checkout, for: 2s }
  - { wait: alive(checkout) }
  - { send: checkout, values: [r0], gets: ok }
expect:
  - values(orders-0) == [r0, r0]
  - acked(checkout) == 1
  - retries(checkout) == 0
ask:
  - question: >-
      An idempotent producer crashes after its record is written but before the acknowledgement arrives. It restarts and
      sends the record again. What is in the log?
    until: kill
    answers:
      - the record once: "values(orders-0) == [r0]"
      - the record twice: "values(orders-0) == [r0, r0]"
    overlooked: The restarted producer has a new producer id, so the broker cannot recognize the record as a duplicate.
    next: What does a transactional.id change?
    next.answer: >-
      The restarted producer aborts the open transaction in initTransactions(), so read_committed consumers see only the
      resent record. If the first transaction had already committed, a resend is still a duplicate. To prevent that,
      commit the progress through the source in the same transaction.
show:
  - log when the producer crashes, before the acknowledgement: values(orders-0) at kill
  - log after the restarted application sends r0 again: values(orders-0)
plots: [values]
