# Two producers use the same transactional.id. Which one can write, and what happens to the other's records?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: zombie fencing, ProducerFencedException, producer epoch, transactional.id, initTransactions, zombie producer
# keywords: fenced producer, open transaction aborted
name: A new producer with the same transactional.id fences the old one
about: |
  Only the newer one can write. Its initTransactions() call bumps the producer epoch and aborts the open transaction of
  the old producer. The old producer gets ProducerFencedException when it tries to commit, and it can only close. Its
  aborted record stays in the log. Consumers with the default isolation.level=read_uncommitted receive that record, and
  read_committed consumers do not.
start: warm
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  old: { topic: t, config: { transactional.id: shop, linger.ms: 0 } }
  new: { topic: t, start: manual, config: { transactional.id: shop, linger.ms: 0 } }
consumers:
  careful: { assign: [t-0], config: { isolation.level: read_committed } }
  hasty: { assign: [t-0] }
timeline:
  - { begin: old }
  - { send: old, values: [first], gets: ok }
  - { start: new }
  - wait: producer_epoch(new) == 2
  - { commit: old, gets: ProducerFencedException }
  - { send: new, values: [second], transaction: commit, gets: ok }
expect:
  - client_state(old) == FATAL_ERROR
  - values(t-0) == [first, second]
  - read(careful) == [second]
  - read(hasty) == [first, second]
  - log_end(t-0) == 4                           # two records, an abort marker and a commit marker
  - last_stable_offset(t-0) == 4
labels: { careful: read_committed consumer, hasty: read_uncommitted consumer }
ask:
  - question: >-
      Two producers use the same transactional.id. The first has a record in an open transaction when the second starts.
      Which consumers receive that record?
    answers:
      - no consumers, at any isolation level: read(hasty) == [second]
      - all consumers, at any isolation level: read(careful) == [first, second]
      - only read_uncommitted consumers:
          - read(hasty) == [first, second]
          - read(careful) == [second]
    overlooked: The second producer aborts the transaction, but an abort removes nothing from the log.
    next: What happens to the first producer?
    next.answer: >-
      The first producer is fenced, because its producer epoch is outdated. Its commit fails with
      ProducerFencedException. That error is fatal, so the application can only close the producer.
show:
  - written by the old and the new producer: values(t-0)
  - read with read_committed: read(careful)
  - read with read_uncommitted: read(hasty)
  - state of the old producer: client_state(old)
plots: [values]
