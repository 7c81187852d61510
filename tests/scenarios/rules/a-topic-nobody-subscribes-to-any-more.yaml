name: partitions are added to a topic that the leader has stopped subscribing to
# MetadataSnapshot covers subscriptions.metadataTopics(): what the group subscribes to now. A topic that was given up is no part of it.
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
consumers: { g: { topics: [t, u], members: 1, config: { partition.assignment.strategy: range, metadata.max.age.ms: 2000 } } }
timeline:
  - wait: state(g) == Stable
  - { wait: 2s }
  - { subscribe: g/1, to: [t] }
  - { wait: 10s }
  - { id: more, add_partitions: u, to: 4 }
  - { wait: 8s }
expect:
  - callbacks(g/1, revoked) == 0 after more
show: [ generation(g) ]
