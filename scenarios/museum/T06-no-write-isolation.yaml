# Are concurrent Kafka transactions isolated from each other, as in a database?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: transaction isolation, ACID, serializability, concurrent transactions, interleaved writes, dirty write, G0
# keywords: Kafka vs database transactions, ordering across partitions
name: Kafka transactions are atomic, but concurrent transactions can interleave
about: |
  No. A transaction is atomic: either all of its records become visible or none do. But the writes of concurrent
  transactions can interleave. Here partition 0 has a before b, partition 1 has b before a, and both transactions
  commit. A database would call this cycle a dirty write (G0), but Kafka allows it. For one consistent order, use a
  single writer, or use keys to put related records in the same partition.
start: warm
topics:
  t: { assignment: [[1, 2, 3], [2, 3, 1]] }
producers:
  a: { topic: t, config: { transactional.id: a, linger.ms: 0 } }
  b: { topic: t, config: { transactional.id: b, linger.ms: 0 } }
consumers:
  careful: { assign: [t-0, t-1], config: { isolation.level: read_committed } }
timeline:
  - { begin: a }
  - { begin: b }
  - { send: a, values: [a0], partition: 0, gets: ok }
  - { send: b, values: [b0], partition: 0, gets: ok }
  - { send: b, values: [b1], partition: 1, gets: ok }
  - { send: a, values: [a1], partition: 1, gets: ok }
  - { commit: a, gets: ok }
  - { commit: b, gets: ok }
expect:
  - values(t-0) == [a0, b0]
  - values(t-1) == [b1, a1]
  - delivered(careful) == 4
  - aborted_reads(careful) == 0
  - log_end(t-0) == 4
  - log_end(t-1) == 4
labels: { a: first producer, b: second producer, careful: read_committed consumer }
ask:
  - question: >-
      Transactions a and b write to the same two partitions concurrently. a writes first to partition 0, and b writes
      first to partition 1. Both commit. What do consumers find in partition 1?
    answers:
      - a before b: values(t-1) == [a1, b1]
      - b before a: values(t-1) == [b1, a1]
      - only one of them: delivered(careful) == 2
    overlooked: Kafka transactions are atomic, but their writes are not isolated from each other.
    next: How can you get the same order in all partitions?
    next.answer: >-
      Use a single writer that runs its transactions one after another. Alternatively, give related records the same
      key, so that they are in one partition. Kafka defines no order across partitions.
show:
  - partition 0 has transaction a before b: values(t-0)
  - partition 1 has transaction b before a: values(t-1)
plots: [values]
