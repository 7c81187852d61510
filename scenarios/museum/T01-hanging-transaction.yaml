# What is a hanging transaction, and how can a delayed produce request cause one?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: hanging transaction, KIP-890, last stable offset stuck, LSO not advancing
# keywords: read_committed consumer stuck forever, transaction.partition.verification.enable, find-hanging
name: Without verification, a record that arrives after an abort hangs a transaction
about: |
  A hanging transaction is open in a partition but unknown to the transaction coordinator, so it never ends. Before
  Kafka 3.6, the leader treated a record that arrived after the abort as the start of a new transaction. The last stable
  offset stopped advancing, and read_committed consumers stalled forever. Since 3.6 (KIP-890), the leader checks with
  the coordinator first and rejects the record. Since 4.0 (transaction.version 2), each transaction has its own epoch,
  so the late record has an old one. Variant unverified turns the check off to reproduce the old behavior.
start: warm
cluster: { features: { transaction.version: 0 } }
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  p: { topic: t, config: { transactional.id: p, linger.ms: 0, request.timeout.ms: 4000, delivery.timeout.ms: 4000 } }
  plain: { topic: t, config: { linger.ms: 0 } }
consumers:
  careful: { assign: [t-0], config: { isolation.level: read_committed } }
timeline:
  - { begin: p }
  - { id: late, hold: Produce request, from: p, to: leader of t-0, count: 1 }
  - { send: p, values: [x], gets: TimeoutException }
  - { abort: p, gets: ok }
  - { wait: 1s }
  - { id: arrives, release: late }
  - { send: plain, values: [n], gets: ok }
  - { wait: 100s }                              # longer than transaction.timeout.ms
variants:
  unverified: { cluster.config.transaction.partition.verification.enable: false }
  verified: {}
  own-epochs: { cluster.features.transaction.version: 2 }
expect:
  - unverified: values(t-0) == [x, n]
  - unverified: last_stable_offset(t-0) == 1    # just after the abort marker
  - unverified: read(careful) == []
  - verified: values(t-0) == [n]
  - verified: read(careful) == [n]
  - own-epochs: values(t-0) == [n]
  - own-epochs: read(careful) == [n]
labels: { p: transactional producer, careful: read_committed consumer, plain: producer without transactions }
ask:
  - question: >-
      A record arrives after its transaction was aborted, and the broker does not check with the coordinator (as before
      Kafka 3.6). What do read_committed consumers receive next?
    until: arrives
    variant: unverified
    answers:
      - the next record, but not the late one: read(careful) == [n]
      - no further record of the partition: read(careful) == []
      - the late record and the next one: read(careful) == [x, n]
    overlooked: The late record opens a transaction that the coordinator does not know about, so it never ends.
    next: What does a Kafka 4.3 broker do by default?
    next.answer: >-
      The broker rejects the late record, so no transaction hangs. With transaction.version 2, the abort increments the
      producer epoch, and the late record has the old one. For older clients, the leader verifies the transaction with
      the coordinator first.
show:
  - log (x arrives after its abort): values(t-0)
  - read with read_committed: read(careful)
  - open transactions after 100 s: open_transactions(t-0)
plots:
  - Offsets, high watermark: high_watermark(t-0)
  - Offsets, last stable offset: last_stable_offset(t-0)
