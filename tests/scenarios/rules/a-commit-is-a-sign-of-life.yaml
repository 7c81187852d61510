# GroupMetadataManager.rescheduleClassicGroupMemberHeartbeat: an offset commit restarts the session, too.
# A real cluster put six members out 9.2 to 10.0 s after their process was killed; their heartbeats were up to 6 s old.
name: who commits often is missed a whole session after his death
duration: 40s
topics: { t: { partitions: 3 } }
producers: { p: { topic: t, rate: 200/s } }
consumers:
  g: { topics: [t], members: 3, config: { session.timeout.ms: 10000, heartbeat.interval.ms: 6000, auto.commit.interval.ms: 700 } }
timeline:
  - { id: kill, at: 20s, crash: g/3 }
expect:
  - elapsed(kill, members(g) == 2) between 9.1s and 10.2s
