name: acknowledged records that no follower has
duration: 40s
topics:
  t: { assignment: [[1, 2, 3]] }
  strict: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  single: { assignment: [[1]] }
producers:
  healthy: { topic: t, rate: 1/s, count: 3, config: { acks: 1 } }
  short: { topic: t, rate: 1/s, start: 3500ms, count: 8, config: { acks: 1 } }
  waits: { topic: t, rate: 1/s, start: 3500ms, count: 8 }
  alone: { topic: t, rate: 1/s, start: 25s, count: 5 }
  safe: { topic: strict, rate: 1/s, start: 25s, count: 5 }
  unanswered: { topic: t, rate: 1/s, count: 3, config: { acks: 0 } }
  unreplicated: { topic: single, rate: 1/s, count: 3 }
timeline:
  - { at: 5s, freeze: [broker 2, broker 3], for: 3s }
  - { at: 15s, shutdown: [broker 2, broker 3], for: 20s }
expect:
  - at_risk(healthy) == 1
  - at_risk(short) == 3
  - at_risk(waits) == 0
  - at_risk(alone) == 5
  - at_risk(safe) == 0
  - at_risk(unanswered) == none
  - at_risk(unreplicated) == none
  - lost(short) == 0
