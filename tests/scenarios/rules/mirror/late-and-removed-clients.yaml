name: a failover starts no client before its time, and no member that has left
duration: 30s
topics: { orders: {}, jobs: { partitions: 2 } }
producers:
  late: { topic: orders, rate: 100/s, start: 20s }
  steady: { topic: jobs, rate: 100/s }
consumers:
  audit: { topics: [orders], start: 22s, config: { auto.offset.reset: earliest } }
  workers: { topics: [jobs], members: 2, config: { auto.offset.reset: earliest } }
mirror: {}
timeline:
  - { at: 3500ms, leave: workers/2 }
  - { at: 10s, fail_over: clients }
expect:
  - acked(late) between 990 and 1000
  - failover_time(late) < 1s
  - delivered(audit) == 0 at 24s
  - delivered(audit) == acked(late)
  - failover_time(audit) between 3s and 3.1s
  - delivered(workers/2) == 0
  - unread(workers) == 0
