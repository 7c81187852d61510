# A member answers JoinGroup's reply in poll(). Who is busy then sends SyncGroup when the next round has begun, joins
# that one with the partitions that he was to give up, and costs another. A real cluster: 11 of 14 groups needed five
# generations while one member slept 500 ms between polls; here as many of 14 seeds.
name: a cooperative group needs another round when a member is busy
duration: 46s
settle: 0s
topics: { t: { partitions: 6 } }
producers: { load: { topic: t, rate: 200/s, burst: 30, partition: round_robin } }
consumers:
  m: { topics: [t], members: 3, process.poll: 100ms, config: { partition.assignment.strategy: cooperative-sticky, max.poll.interval.ms: 8000 } }
timeline:
  - { id: stuck, at: 12s, sleep: m/2, for: 20s }
  - { every: 600ms from 31s until 42s, sleep: m/3, for: 500ms }
expect:
  - generation(m) == 5
