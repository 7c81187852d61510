name: a static member comes back with fewer topics and gets what it had, then joins again
# Stable group, same protocol: no rebalance (updateStaticMemberThenRebalanceOrCompleteJoin); the old assignment does not match the
# subscription (checkAssignmentMatchedSubscription), so the member asks for a rejoin at once.
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
consumers: { g: { topics: [t, u], members: 2, static: true, start: 0s } }
timeline:
  - wait: state(g) == Stable
  - { wait: 3s }
  - { unsubscribe: g/2 }
  - { wait: 1s }
  - { subscribe: g/2, to: [t] }
  - { wait: 8s }
expect:
  - generation(g) == 2
  - assignment(g/1) == [t-0, u-0, u-1]
  - assignment(g/2) == [t-1]
