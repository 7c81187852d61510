name: subscribe() to something else and back before the next poll
# subscribe() asks for no rejoin: the next poll() compares joinedSubscription with what is subscribed to now, and finds them equal.
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
consumers: { g: { topics: [t], members: 1, process: manual, config: { partition.assignment.strategy: range } } }
timeline:
  - { poll: g/1, timeout: 5s }
  - { poll: g/1, timeout: 1s }
  - { id: a, subscribe: g/1, to: [u] }
  - { subscribe: g/1, to: [t] }
  - { poll: g/1, timeout: 4s }
  - { poll: g/1, timeout: 4s }
expect:
  - generation(g) == 1
  - callbacks(g/1, revoked) == 0
