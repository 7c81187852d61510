name: a repeated operator's call may be sent before the previous one has its response
duration: 10s
topics: { t: {} }
producers: { ledger: { topic: t, config: { transactional.id: ledger } } }
timeline:
  - { every: 2s, fence: ledger }
  - { at: 1s, freeze: all brokers, for: 6s }
expect:
  - alive(ledger)
