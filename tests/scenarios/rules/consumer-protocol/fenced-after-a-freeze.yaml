name: a member whose session expired loses its partitions and rejoins
# C-67: UNKNOWN_MEMBER_ID in a heartbeat response calls onPartitionsLost. The member then rejoins with epoch 0.
cluster: { config: { group.consumer.min.session.timeout.ms: 6000 } }
topics: { t: { partitions: 4 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  g:
    topics: [t]
    members: 2
    config: { group.protocol: consumer, auto.offset.reset: earliest, consumer.session.timeout.ms: 8000 }
timeline:
  - { id: frozen, at: 20s, freeze: g/2, for: 15s }
  - { at: 34s, expect: ["members(g) == 1", "count(assignment(g/1)) == 4", "callbacks(g/2, lost) == 0"] }
  - { at: 36s, expect: ["members(g) == 2", "callbacks(g/2, lost) == 1"] }
duration: 50s
expect:
  - count(assignment(g/2)) == 2
  - group_epoch(g) == 5
  - exceptions(g) == 0
  - skipped(g) == 0
