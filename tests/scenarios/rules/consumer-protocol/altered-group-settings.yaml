name: alter_config changes the session timeout and the heartbeat interval of a running group
# The coordinator uses the new values from each member's next heartbeat on, also after a failover. It rejects a
# heartbeat interval that is not below the session timeout of an earlier change.
cluster: { config: { group.consumer.min.session.timeout.ms: 6000, group.consumer.min.heartbeat.interval.ms: 1000 } }
topics: { t: { partitions: 4 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  g: { topics: [t], members: 2, config: { group.protocol: consumer } }
  other: { topics: [t], members: 2, config: { group.protocol: consumer } }
timeline:
  - { at: 10s, alter_config: g, set: { consumer.session.timeout.ms: 8000 }, gets: ok }
  - { alter_config: g, set: { consumer.heartbeat.interval.ms: 9000 }, gets: INVALID_CONFIG }
  - { alter_config: g, set: { consumer.heartbeat.interval.ms: 1000 }, gets: ok }
  - { alter_config: g, set: { consumer.session.timeout.ms: 5000 }, gets: INVALID_CONFIG }
  - { at: 12s, shutdown: coordinator of g }
  - { id: kill, at: 30s, crash: [g/2, other/2] }
duration: 80s
expect:
  - elapsed(kill, members(g) == 1) between 6.9s and 8.1s
  - elapsed(kill, count(assignment(g/1)) == 4) < 9.2s
  - elapsed(kill, members(other) == 1) between 39.9s and 45.1s
