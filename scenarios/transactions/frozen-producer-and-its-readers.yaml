# A transactional producer hangs for two minutes in an open transaction. Which consumers stall, and how long?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: transaction.timeout.ms, last stable offset, LSO, read_committed consumer stuck, open transaction
# keywords: long-running transaction, producer GC pause, InvalidTxnStateException
name: A frozen producer blocks read_committed consumers until its transaction times out
about: |
  All read_committed consumers of the partition stall. They read only up to the last stable offset (LSO), the first
  offset of the oldest open transaction. Later records are withheld, even those that other producers have committed. The
  transaction coordinator aborts the transaction after transaction.timeout.ms (60 s). It checks every 10 s, so the stall
  lasts 60 to 70 s. A lower timeout shortens it. read_uncommitted consumers are not affected.
start: warm
duration: 4min
topics:
  payments: { partitions: 1 }
producers:
  frozen: { topic: payments, rate: 10/s, phase: 0s, transaction: { every: 1s }, config: { transactional.id: frozen } }
  lively: { topic: payments, rate: 10/s, transaction: { every: 1s }, config: { transactional.id: lively } }
consumers:
  careful: { topics: [payments], config: { isolation.level: read_committed } }
  hasty: { topics: [payments] }
timeline:
  - { id: freezes, at: 30s, freeze: frozen, for: 2min }
variants:
  a-minute: {}
  ten-seconds: { producers.frozen.config: { transaction.timeout.ms: 10000 } }
expect:
  - a-minute: gap(careful) between 58s and 71s
  - ten-seconds: gap(careful) between 8s and 21s
  - client_state(frozen) == FATAL_ERROR  # it resumes, and its commit is rejected
  - gap(hasty) < 6s
  - skipped(careful) == 0
  - aborted_reads(careful) == 0
  - lost() == 0
show:
  - longest stall, read_committed: gap(careful)
  - longest stall, read_uncommitted: gap(hasty)
labels: { lively: producer that keeps running, careful: read_committed consumer, hasty: read_uncommitted consumer }
plots: [end-to-end]
ask:
  - question: >-
      A transactional producer freezes for two minutes in an open transaction. Another producer keeps committing to the
      same partition. What do read_committed consumers receive?
    until: freezes
    variant: a-minute
    answers:
      - all records that the other producer commits: gap(careful) < 7s
      - no records until the transaction times out: gap(careful) between 58s and 71s
      - no records until the frozen producer resumes: gap(careful) > 110s
    overlooked: >-
      read_committed consumers stop at the first record of an open transaction, whichever producer wrote the later
      records.
    next: Which setting shortens the stall?
    next.answer: >-
      A lower transaction.timeout.ms (60 s by default) in the producer that freezes shortens it. With 10 s, the stall
      lasts about 10 to 20 s, because the coordinator checks every 10 s. The timeout must still exceed the longest
      normal transaction.
