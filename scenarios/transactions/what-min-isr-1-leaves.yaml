# Is a transaction still atomic if min.insync.replicas is 1?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: transaction durability, partial transaction, min.insync.replicas=1, atomicity, committed transaction lost
# keywords: torn transaction, exactly-once and replication
name: With min.insync.replicas=1, half of a committed transaction can be lost
about: |
  Not always. A transaction controls visibility, and durability depends on each partition's replication. Here a
  transaction writes a debit and a credit to two partitions. The leader of the debit's partition is its only in-sync
  replica. It acknowledges the debit and loses power before it flushes. The debit is lost, the credit remains, and the
  coordinator reports a commit. With min.insync.replicas=2, the leader rejects the debit (NOT_ENOUGH_REPLICAS), and the
  transaction cannot commit.
topics:
  debits: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 1 } }
  credits: { assignment: [[2, 3, 1]] }
  __transaction_state: { assignment: [[3, 2, 1]] }
producers:
  bank: { topics: [debits, credits], config: { linger.ms: 0, transactional.id: bank, request.timeout.ms: 5000, delivery.timeout.ms: 5000 } }
consumers:
  auditor: { assign: [debits-0, credits-0], start: manual, config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - { hold: Fetch request, from: [broker 2, broker 3], to: broker 1 }
  - wait: isr(debits-0) == [1]
  - { wait: 1s }
  - { begin: bank }
  - { send: bank, values: [debit] }
  - { send: bank, values: [credit] }
  - { id: decides, commit: bank }
  - { wait: 1s }
  - { power_loss: broker 1, for: 20s }
  - { wait: 60s }
  - { start: auditor }
  - { wait: 5s }
variants:
  minimum-1: {}
  minimum-2: { topics.debits.config.min.insync.replicas: 2 }
expect:
  - minimum-1: transaction_state(bank) == CompleteCommit
  - minimum-1: read(auditor) == [credit]
  - minimum-1: torn_transactions() == 1
  - minimum-2: read(auditor) == []
  - minimum-2: transaction_state(bank) == CompleteAbort
show:
  - records read of the transaction (debit, credit): read(auditor)
  - transaction state at the coordinator: transaction_state(bank)
  - acknowledged records lost: lost(bank)
  - failed records, reported to the producer: failed(bank)
plots: [values]
ask:
  - question: >-
      A transaction across two partitions commits with min.insync.replicas=1. One leader is the only in-sync replica of
      its partition and loses power. What do read_committed consumers find?
    until: decides
    variant: minimum-1
    answers:
      - both records, because the transaction committed: count(read(auditor)) == 2
      - neither record, because a transaction is atomic: read(auditor) == []
      - one record, because the other was not replicated: read(auditor) == [credit]
    overlooked: A transaction controls only visibility. Durability depends on the replicas of each partition.
    next: What happens with min.insync.replicas=2?
    next.answer: >-
      The leader rejects the debit with NOT_ENOUGH_REPLICAS, so the transaction cannot commit and is aborted.
      read_committed consumers receive neither record. The transfer fails, but it stays atomic.
