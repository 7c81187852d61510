name: subscribe() to more and to less under the cooperative protocol
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
producers: { p: { topic: t, rate: 50/s, partition: round_robin } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky } } }
timeline:
  - wait: state(g) == Stable
  - { wait: 2s }
  - { id: more, subscribe: g/1, to: [t, u] }
  - { wait: 5s }
  - { expect: [ "callbacks(g/1, revoked) == 0", "callbacks(g/1, assigned) == 2", "assignment(g/1) == [t-0, t-1, u-0, u-1]", "generation(g) == 2" ] }
  - { id: less, subscribe: g/1, to: [u] }
  - { wait: 5s }
duration: 20s
expect:
  - callbacks(g/1, revoked) == 1
  - callbacks(g/1, assigned) == 3
  - generation(g) == 3
  - committed(g, t-0) > 0 at less
  - redelivered(g) == 0
