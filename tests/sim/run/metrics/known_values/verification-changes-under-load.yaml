name: transactions continue while their verification is switched off and on
duration: 4s
cluster: { features: { transaction.version: 1 } }
topics: { t: {} }
producers:
  p: { topic: t, rate: 100/s, transaction: { every: 10 records }, config: { transactional.id: p } }
timeline:
  - { at: 1s, alter_config: all brokers, set: { transaction.partition.verification.enable: false }, gets: ok }
  - { at: 2s, alter_config: all brokers, set: { transaction.partition.verification.enable: true }, gets: ok }
expect:
  - acked(p) > 300
  - failed(p) == 0
