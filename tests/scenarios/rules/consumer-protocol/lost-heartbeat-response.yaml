name: a member that missed a heartbeat response gets its assignment with the next full request
# C-59, C-60: after a failure the heartbeat carries all fields, and the coordinator accepts the previous epoch.
topics: { t: { partitions: 2 } }
consumers:
  g: { topics: [t], start: 0s, config: { group.protocol: consumer } }
timeline:
  - { at: 6s, drop: ConsumerGroupHeartbeat response, to: g/1, count: 1 }
  - { at: 7s, add_partitions: t, to: 4 }
  - { at: 11s, expect: ["member_epoch(g/1) == 3", "count(assignment(g/1)) == 4"] }
expect:
  - callbacks(g/1, lost) == 0
  - callbacks(g/1, revoked) == 0
