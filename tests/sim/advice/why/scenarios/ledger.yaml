name: a bank's ledger stands still, and the operator on call gets it going
about: A switch between the machine rooms fails in the evening. Later the machine that was left goes down as well.
duration: 110s
cluster: { brokers: 4, config: { replica.lag.time.max.ms: 12000 } }
topics:
  ledger: { assignment: [[2, 1, 4]] }
  card-limits: { partitions: 3, config: { cleanup.policy: compact, min.insync.replicas: 2 } }
producers:
  core-banking: { topic: ledger, rate: 80/s, value.size: 400B, key: uniform(500), config: { acks: all } }
  cards: { topic: card-limits, rate: 15/s, key: uniform(50) }
consumers:
  statements: { topics: [ledger], process: 1ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: switch, at: 15s, cut: broker 2, from: [broker 1, broker 4], for: 70s }
  - { id: down, at: 41s, crash: broker 2, for: 40s }
  - { id: oncall, at: 62s, elect: ledger, type: unclean }
