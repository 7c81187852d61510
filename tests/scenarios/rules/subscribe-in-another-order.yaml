name: subscribe() to the same topics in another order changes nothing
# SubscriptionState.changeSubscription compares sets; ConsumerCoordinator.rejoinNeededOrPending compares joinedSubscription with the subscription, both sets.
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
consumers: { g: { topics: [t, u], members: 2, config: { partition.assignment.strategy: range } } }
timeline:
  - wait: state(g) == Stable
  - { wait: 5s }
  - { subscribe: g/1, to: [u, t] }
  - { subscribe: g/2, to: [u, t] }
  - { wait: 8s }
expect:
  - rebalances(g) == 0
  - callbacks(g/1, revoked) == 0
  - callbacks(g/2, revoked) == 0
