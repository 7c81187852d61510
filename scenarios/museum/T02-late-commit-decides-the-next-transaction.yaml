# Can a delayed commit request (EndTxn) commit the producer's next transaction?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: delayed EndTxn, torn transaction, KAFKA-17754, transaction.version, transactions v2, Jepsen, aborted read
# keywords: atomicity violation, epoch bump per transaction, KIP-890
name: Before transaction.version 2, a delayed commit can commit the next transaction
about: |
  Yes, before transaction.version 2. An EndTxn request carries only the producer id and epoch, and all transactions of a
  producer instance shared them. Here a commit is delayed, its retry succeeds, and the original arrives in the middle of
  the next transaction. The records sent so far are committed although the application aborts, and the later ones are
  aborted (KAFKA-17754). With transaction.version 2 (Kafka 4.0, KIP-890), each transaction has its own epoch, and the
  coordinator recognizes the late request as a duplicate.
start: warm
cluster: { features: { transaction.version: 1 } }
topics:
  t: { assignment: [[1, 2, 3], [1, 2, 3]] }
producers:
  p: { topic: t, config: { transactional.id: p, linger.ms: 0, request.timeout.ms: 4000 } }
consumers:
  careful: { assign: [t-0, t-1], config: { isolation.level: read_committed } }
timeline:
  - { begin: p }
  - { send: p, values: [a], partition: 0 }
  - { id: late, hold: EndTxn request, from: p, count: 1 }
  - { commit: p, gets: ok }                     # the retry succeeds 4 s later
  - wait: transaction_state(p) == CompleteCommit
  - { begin: p }
  - { send: p, values: [x], partition: 0 }
  - { id: arrives, release: late }
  - { wait: 1s }
  - { send: p, values: [y], partition: 1 }
  - { abort: p, gets: ok }
  - { wait: 1s }
variants:
  shared-epoch: {}
  own-epochs: { cluster.features.transaction.version: 2 }
expect:
  - shared-epoch: read(careful) == [a, x]       # x from the aborted transaction, but not y
  - own-epochs: read(careful) == [a]
  - open_transactions(t-0) == 0
labels: { p: transactional producer, careful: read_committed consumer }
ask:
  - question: >-
      A commit request is delayed, and its retry succeeds. The original arrives during the next transaction, which the
      application aborts. What do read_committed consumers receive?
    until: arrives
    variant: shared-epoch
    answers:
      - the first transaction and part of the second: read(careful) == [a, x]
      - no record of either transaction: read(careful) == []
      - the first transaction and none of the second: read(careful) == [a]
    overlooked: All transactions of the producer share one epoch, so the late commit ends the wrong transaction.
    next: What does transaction.version 2 change?
    next.answer: >-
      Each commit or abort increments the producer epoch, so each transaction has its own epoch. The delayed request
      carries the old epoch and cannot end the next transaction. Consumers receive only the first transaction.
show:
  - log of partition 0 (the application commits a and aborts x): values(t-0)
  - read with read_committed: read(careful)
  - records read although the application aborted them: count(read(careful)) - 1
plots: [values]
