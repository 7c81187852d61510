name: after a member with topics of its own has left, the leader rebalances once more at its next look at the metadata
# onLeaderElected: assignmentSnapshot = metadataSnapshot, which still holds u (no newer metadata); the next refresh builds a snapshot
# without u, they differ, and rejoinNeededOrPending() asks for a rejoin: "cached metadata has changed".
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
consumers:
  g:
    topics: [t]
    members: { 1: { start: 0s }, 2: { start: 5.5s, topics: [u] } }
    config: { metadata.max.age.ms: 20000 }
timeline:
  - at: 12s
    expect: [ "state(g) == Stable", "assignment(g/2) == [u-0, u-1]" ]
  - { id: gone, leave: g/2 }
  - { wait: 3s }
  - { id: settled, expect: [ "members(g) == 1", "state(g) == Stable" ] }
  - { wait: 30s }
expect:
  - callbacks(g/1, revoked) == 1 after settled
