name: a producer dies twice
duration: 60s
topics: { t: { assignment: [[1]] } }
producers: { p: { topic: t, rate: 10/s, config: { linger.ms: 0 } } }
timeline:
  - { id: a, at: 10.05s, freeze: broker 1, for: 5s }
  - { id: b, at: 12.05s, crash: p, for: 8s }
  - { id: c, at: 40s, note: x }
expect:
  - gap(p) between 1.9s and 2s          # waits from 10.1 s until it dies
  - gap(p) between 1.9s and 2s during a
  - gap(p) < 1s after c
  - gap(p) == 0s from b to b.end
  - lost_unacked(p) <= 20
  - runs(p, max) == sent(p)
