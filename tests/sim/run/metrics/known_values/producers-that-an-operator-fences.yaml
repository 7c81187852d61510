name: an operator fences a living producer and a dead one
topics: { t: { assignment: [[1, 2, 3]] } }
producers:
  living: { topic: t, config: { transactional.id: living, linger.ms: 0 } }
  dead: { topic: t, config: { transactional.id: dead, linger.ms: 0 } }
timeline:
  - { begin: living }
  - { begin: dead }
  - { send: [living, dead], values: [a], gets: ok }
  - { crash: dead }
  - expect: open_transactions(t-0) == 2
  - { fence: [living, dead], gets: ok }
  - expect:
      - open_transactions(t-0) == 0
      - transaction_state(living) == Empty
      - transaction_epoch(living) == 2         # one for the abort, one for whoever comes next
      - transaction_epoch(dead) == 2
  - { commit: living, gets: ProducerFencedException }
expect:
  - client_state(living) == FATAL_ERROR
  - torn_transactions() == 0
