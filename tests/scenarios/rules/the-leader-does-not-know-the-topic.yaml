name: the leader assigns partitions of a topic that only another member subscribes to
# ConsumerCoordinator.onLeaderElected: updateGroupSubscription -> requestUpdateForNewTopics, ensureFreshMetadata, then assign.
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
consumers:
  g:
    topics: [t]
    members: { 1: { start: 0s }, 2: { start: 0s, topics: [u] } }
timeline:
  - wait: state(g) == Stable
  - { wait: 3s }
expect:
  - assignment(g/2) == [u-0, u-1]
  - rebalances(g) == 0
show: [ "assignment(g/1)" ]
