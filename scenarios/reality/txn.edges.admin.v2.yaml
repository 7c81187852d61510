# yaml-language-server: $schema=../scenario.schema.json
name: an administrator fences a producer, and aborts half a transaction of another
about: |
  A fence aborts what is open and raises the epoch twice, so the application can only close. A marker written to one partition ends the transaction there and nowhere
  else: its coordinator does not hear of it, the application goes on, and what it sends later is committed.
# The two administrator steps of the recording txn.edges.v2.
cluster: { brokers: 3, controllers: 1, features: { transaction.version: 2 } }
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  fenced: { topic: t, config: { transactional.id: fenced, linger.ms: 0 } }
  halved: { topic: t, config: { transactional.id: halved, linger.ms: 0 } }
consumers:
  careful: { assign: [t-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - { begin: fenced }
  - { send: fenced, values: [f] }
  - { fence: fenced, gets: ok }
  - expect:
      - transaction_state(fenced) == Empty
      - transaction_epoch(fenced) == 2
  - { commit: fenced, gets: ProducerFencedException }
  - expect: client_state(fenced) == FATAL_ERROR
  - { begin: halved }
  - { send: halved, values: [before] }
  - { abort_transaction: t-0, gets: ok }
  - { wait: 0.5s }
  - expect:
      - transaction_state(halved) == Ongoing
      - transaction_epoch(halved) == 0
      - log_end(t-0) == 4
      - last_stable_offset(t-0) == 4
  - { send: halved, values: [after], gets: ok }
  - { commit: halved, gets: ok }
  - { abort: halved, gets: IllegalStateException }
  - wait: last_stable_offset(t-0) == 6
expect:
  - producer_epoch(halved) == 1
  - values(t-0) == [f, before, after]
  - read(careful) == [after]
  - torn_transactions(halved) == 1
