# An earlier abort gives the consumer no record, because no other producer writes.
# fix: none
name: The only producer crashes inside a transaction
duration: 50s
topics: { payments: {} }
producers:
  bank: { topic: payments, rate: 20/s, transaction: { every: 1s }, config: { transactional.id: bank } }
consumers:
  audit: { topics: [payments], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - { at: 15.5s, crash: bank, for: 25s }
