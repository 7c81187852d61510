# The load and the two leader changes of scenarios/reality/controlled-shutdown.01.yaml, at fixed times.
name: A broker restarts under four slow producers, and a preferred election follows
duration: 21s
settle: 2s
cluster: { config: { auto.leader.rebalance.enable: false, broker.session.timeout.ms: 4000 } }
topics:
  t1: { assignment: [[1, 2, 3]] }
  t2: { assignment: [[1, 2, 3]] }
  t3: { assignment: [[1, 2, 3]] }
  s: { assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 3, 2], [2, 1, 3], [3, 2, 1]] }
producers:
  acks1: { topic: t1, rate: 40/s, value.size: 16B, config: { acks: 1 } }
  acksall: { topic: t2, rate: 40/s, value.size: 16B, config: { acks: all } }
  plain: { topic: t3, rate: 40/s, value.size: 16B, config: { acks: all, enable.idempotence: false } }
  keyed: { topic: s, rate: 40/s, value.size: 16B, key: sequence(60), config: { acks: all } }
timeline:
  - { at: 3s, restart: broker 1, down: 0.5s }
  - { at: 19s, elect: [t1, t2, t3, s] }
