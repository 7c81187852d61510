name: nothing is delivered while the leader's log grows
duration: 60s
topics: { t: { assignment: [[2, 1, 3]] } }
producers:
  p: { topic: t, rate: 100/s, phase: 0s, config: { acks: 1 } }
consumers:
  g: { assign: [t-0], config: { auto.offset.reset: earliest } }
timeline:
  - { id: still, at: 14s, freeze: follower 2 of t-0, for: 30s }
  - { id: later, at: 20s, note: six seconds later }
expect:
  - delivered(g) == 0 from still to later
  - gap(g) > 6s
  - gap(g, t-0) == gap(g)
