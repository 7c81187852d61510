name: a record stays in the buffer although send() threw outside a transaction
topics: { committed: {}, aborted: {}, expired: {} }
producers:
  c: { topic: committed, config: { transactional.id: c } }
  a: { topic: aborted, config: { transactional.id: a } }
  e: { topic: expired, config: { transactional.id: e, delivery.timeout.ms: 3000, request.timeout.ms: 2000 } }
consumers:
  rc: { assign: [committed-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
  ra: { assign: [aborted-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - { send: c, values: [first], transaction: commit, gets: ok }
  - { send: c, values: [stray], gets: IllegalStateException }
  - { send: c, values: [second], transaction: commit, gets: ok }
  - { send: a, values: [stray], gets: IllegalStateException }
  - { send: a, values: [first], transaction: abort }
  - { send: a, values: [second], transaction: commit, gets: ok }
  - { send: e, values: [first], transaction: commit, gets: ok }
  - { send: e, values: [stray], gets: IllegalStateException }
  - { wait: 4s }
  - { begin: e, gets: IllegalStateException }      # the record expired between transactions, which is a fatal error
expect:
  - read(rc) == [first, stray, second]
  - read(ra) == [second]
  - failed(c) == 1
  - exceptions(c, IllegalStateException) == 1
  - failed(e) == 1
