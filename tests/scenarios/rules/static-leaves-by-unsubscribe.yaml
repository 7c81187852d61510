name: unsubscribe() of a static member sends no LeaveGroup; subscribe() again takes its place back without a rebalance
# maybeLeaveGroup(DEFAULT): only dynamic members send LeaveGroup. The new JoinGroup has no member id: it replaces the old one.
topics: { t: { partitions: 2 } }
consumers: { g: { topics: [t], members: 2, static: true } }
timeline:
  - wait: state(g) == Stable
  - { wait: 4s }
  - { id: off, unsubscribe: g/2 }
  - { wait: 10s }
  - { expect: "members(g) == 2" }
  - { subscribe: g/2 }
  - { wait: 5s }
expect:
  - members(g) == 2
  - generation(g) == 1
  - callbacks(g/2, revoked) == 1
  - callbacks(g/1, revoked) == 0
