# A consumer loses its partitions during a transaction and still tries to commit. Is the output duplicated?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-447, sendOffsetsToTransaction, consumer group metadata, rebalance during a transaction
# keywords: zombie consumer in a transaction, exactly_once_v2, transactional.id per partition, CommitFailedException
name: A consumer that was removed from its group cannot commit offsets in a transaction
about: |
  No. sendOffsetsToTransaction() includes the consumer's member id and generation. The group has a newer generation, so
  the call fails with CommitFailedException, and the application can only abort the transaction. Before Kafka 2.5
  (KIP-447), the call included only the group id. Both commits succeeded and the output was duplicated, unless each
  input partition had its own transactional.id.
start: warm
topics:
  in: { assignment: [[1, 2, 3]] }
  out: { assignment: [[1, 2, 3]] }
producers:
  source: { topic: in, config: { linger.ms: 0 } }
  old: { topic: out, config: { transactional.id: old, linger.ms: 0 } }
  new: { topic: out, config: { transactional.id: new, linger.ms: 0 } }
consumers:
  biller: { topics: [in], process: manual, commit: none, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 2000 } }
  books: { assign: [out-0], config: { isolation.level: read_committed } }
timeline:
  - { send: source, values: [a], gets: ok }
  - { poll: biller/1, timeout: 10s }
  - { begin: old }
  - { send: old, values: [by-old], gets: ok }
  - { freeze: biller/1, for: 15s }
  - { join: biller }
  - { poll: biller/2, timeout: 20s }
  - { begin: new }
  - { send: new, values: [by-new], gets: ok }
  - { send_offsets: new, group: biller/2, gets: ok }
  - { commit: new, gets: ok }
  - { wait: 10s }                                # biller/1 has resumed by then
  - { send_offsets: old, group: biller/1, offsets: { in-0: 1 }, gets: CommitFailedException }
  - { abort: old, gets: ok }
  - { wait: 1s }
expect:
  - read(biller) == [a, a]
  - read(books) == [by-new]
  - committed(biller, in-0) == 1
ask:
  - question: >-
      A consumer loses its partition while its transaction is open. It then tries to commit offsets in that transaction.
      How many times is the output committed?
    answers:
      - twice, by both owners: count(read(books)) == 2
      - once, by the new owner: read(books) == [by-new]
      - once, by the old owner: read(books) == [by-old]
    overlooked: The offsets carry the consumer's generation, and the group has a newer one.
    next: What happened before Kafka 2.5?
    next.answer: >-
      sendOffsetsToTransaction() sent only the group ID, so the coordinator could not reject the old owner. Both
      transactions committed, and the output was duplicated. Applications avoided this with one transactional.id per
      input partition.
show:
  - input that the two consumers read: read(biller)
  - committed output: read(books)
  - commits rejected for the removed consumer: exceptions(old, CommitFailedException)
plots: [values]
