name: lost records are no longer at risk
duration: 40s
topics: { t: { assignment: [[1, 2, 3]] } }
producers:
  p: { topic: t, rate: 1/s, start: 500ms, config: { acks: 1 } }
timeline:
  - { at: 3s, cut: broker 1, from: [broker 2, broker 3] }
  - { at: 6s, rate: p, to: 1/h }
  - { at: 7s, crash: broker 1 }
  - { at: 25500ms, rate: p, to: 1/s }
  - { at: 30s, freeze: broker 3, for: 5s }
expect:
  - lost(p) == 4
  - at_risk(p) == 5
