name: the pause after a crash consists of the session, the wait for a target assignment, and a heartbeat
duration: 90s
topics: { t: { partitions: 6 } }
producers: { p: { topic: t, rate: 12/s, partition: round_robin } }
consumers: { g: { topics: [t], members: 3, config: { group.protocol: consumer } } }
timeline:
  - { id: kill, at: 30s, crash: g/2 }
expect:
  - pause_part(g, notice) between 39.9s and 45.1s after kill
  - pause_part(g, target) < 5.1s after kill
  - pause_part(g, heartbeat) < 5.1s after kill
  - pause_part(g, join) == 0s
  - pause_part(g, sync) == 0s
  - rebalances(g) == 1 after kill
  - reason(g, 5) == expired
  - moved(g, 5) == 2
  - assignment_epoch(g) == 5
  - group_type(g) == consumer
  - assignor(g) == uniform
  - classic_members(g) == 0
  - target_assignment(g/1) == assignment(g/1)
