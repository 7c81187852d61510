name: metrics of a whole topic or group cover all its parts
duration: 10s
settle: 0s
topics: { t: { assignment: [[1, 2, 3], [2, 3, 1]] }, one: {} }
producers: { p: { topic: t, rate: 20/s, key: sequence(10), instances: 2 } }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest } }
  h: { topics: [one] }
timeline:
  - { id: first, at: 8s, crash: p/1 }
  - { at: 9s, crash: h/1 }
expect:
  - alive(g)
  - alive(p) after first
  - alive(h) at 8s
  - not alive(h)
  - believes(g, leader(t-1)) == 2
  - believes(controller 101, leader(t-1)) == 2
  - isr(t-0) == [_, _, 1]
  - isr(t-0) != [_, _, 4]
  - owner(g, t) in [[g/1, g/2], [g/2, g/1]]
  - owner(h, one) == h/1 at 8s
  - reads_from(g/1, t) in [[1, none], [none, 2]]
  - first_offset(g/2, t) in [[0, none], [none, 0]]
  - records_lag(g/1, t) >= 0
  - current_lag(g/2, t) >= 0
  - dir(t on broker 1) == [1, 1]
  - truncations(t on broker 1) == [[], []]
  - partition_share(p, t) == 100%
  - leader(t-0) == 1 unchanged after first
