name: who is told to leave before it has started never reads
duration: 30s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  g: { topics: [t], members: 2, config: { auto.offset.reset: earliest } }
  late: { topics: [t], members: { 1: { start: 5s }, 2: { start: 10s } }, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 0s, leave: g/1 }
  - { at: 8s, leave: late/2 }
  - { id: again, at: 25s, leave: g/1 }
expect:
  - not alive(g/1) at again
  - owners(g) == [g/2, g/2]
  - rebalances(g) == 0
  - owners(late) == [late/1, late/1]
