name: unsubscribe() in the middle of a rebalance loses the partitions, and outside of one it revokes them
# ConsumerCoordinator.onLeavePrepare
topics: { t: { partitions: 6 } }
consumers: { g: { topics: [t], members: 2, config: { partition.assignment.strategy: cooperative-sticky } } }
timeline:
  - wait: state(g) == Stable
  - { wait: 8s }
  - { id: hold, hold: JoinGroup request, from: g/2 }
  - { join: g }
  - { wait: 3.5s }
  - { expect: "state(g) == PreparingRebalance" }
  - { unsubscribe: g/1 }
  - { release: hold }
  - { wait: 10s }
  - { unsubscribe: g/2 }
  - { wait: 1s }
expect:
  - callbacks(g/1, lost) == 1
  - callbacks(g/2, lost) == 0
