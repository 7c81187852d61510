name: a member whose SyncGroup was answered REBALANCE_IN_PROGRESS names the generation of its last assignment
# Kafka: groupMetadata() = generation 2 (last onJoinComplete); the group is at 3 -> ILLEGAL_GENERATION -> CommitFailedException.
topics: { t: { partitions: 6 } }
producers:
  p: { topic: t, config: { transactional.id: p } }
consumers:
  g:
    topics: [t]
    members: { 1: { start: 0s }, 2: { start: 6s } }
    config: { auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky }
timeline:
  - at: 14s
    expect: [ "state(g) == Stable", "members(g) == 2" ]
  - { id: sync, hold: SyncGroup request, from: g/1 }
  - { id: third, join: g }
  - wait: state(g) == CompletingRebalance
  - { wait: 300ms }
  - { id: fourth, join: g }
  - wait: state(g) == PreparingRebalance
  - { wait: 500ms }
  - { begin: p }
  - { id: sent, send_offsets: p, group: g/2, offsets: { t-0: 5 }, gets: CommitFailedException }
  - { wait: 1s }
expect:
  - group_epoch(g) > 0 at sent
show: [ "group_epoch(g) at sent", "member_epoch(g/2) at sent", "state(g) at sent" ]
