name: partitions are added to a topic that only a member read who has left
# The leader's groupSubscription is what the members of this generation subscribe to (onJoinPrepare resets it, onLeaderElected sets it);
# MetadataSnapshot holds no other topic, so nothing happens.
topics: { t: { partitions: 2 }, u: { partitions: 2 } }
consumers:
  g:
    topics: [t]
    members: { 1: { start: 0s }, 2: { start: 5s, topics: [u] } }
    config: { metadata.max.age.ms: 3000 }
timeline:
  - at: 12s
    expect: [ "state(g) == Stable", "assignment(g/2) == [u-0, u-1]" ]
  - { id: gone, leave: g/2 }
  - { wait: 8s }
  - { expect: [ "members(g) == 1", "state(g) == Stable" ] }
  - { id: more, add_partitions: u, to: 4 }
  - { wait: 8s }
expect:
  - callbacks(g/1, revoked) == 0 after more
show: [ generation(g), "generation(g) at more" ]
