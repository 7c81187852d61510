# error in line 6: enable.idempotence: true needs acks: all
name: producer restarts with crossed settings
topics: { t: {} }
producers: { p: { topic: t, config: { enable.idempotence: true } } }
timeline:
  - { restart: p, config: { acks: 1 } }
