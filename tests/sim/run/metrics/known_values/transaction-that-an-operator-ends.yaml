name: an operator ends a transaction in its partition, and the coordinator never hears of it
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, config: { transactional.id: p, linger.ms: 0 } } }
consumers: { g: { assign: [t-0], config: { isolation.level: read_committed, auto.offset.reset: earliest } } }
timeline:
  - { begin: p }
  - { send: p, values: [a], gets: ok }
  - { abort_transaction: t-0, gets: ok }
  - expect:
      - transaction_state(p) == Ongoing
      - open_transactions(t-0) == 0
      - log_end(t-0) == 2
  - { send: p, values: [b], gets: ok }
  - { commit: p, gets: ok }
  - { send: p, values: [c, d], transaction: abort }
  - { send: p, values: [e], transaction: commit, gets: ok }
  - wait: delivered(g) == 2
expect:
  - values(t-0) == [a, b, c, d, e]
  - read(g) == [b, e]
  - torn_transactions() == 1
  - torn_transactions(p) == 1
  - aborted_reads(g) == 0
