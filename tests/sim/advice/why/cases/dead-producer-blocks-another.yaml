# The coordinator looks for expired transactions every 10 s.
# fix: producers.bank.config.transaction.timeout.ms=10000 | no_help | at most 20
name: One of two producers crashes inside a transaction
duration: 50s
topics: { payments: {} }
producers:
  bank: { topic: payments, rate: 20/s, transaction: { every: 1s }, config: { transactional.id: bank } }
  shop: { topic: payments, rate: 20/s }
consumers:
  audit: { topics: [payments], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - { at: 15.5s, crash: bank, for: 25s }
