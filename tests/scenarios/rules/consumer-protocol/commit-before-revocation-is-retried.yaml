name: a member revokes a partition only after its automatic commit has succeeded
# C-63: the commit before a reconciliation is retried. The partition that stays is consumed meanwhile.
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  g:
    topics: [t]
    start: 0s
    config: { group.protocol: consumer, auto.commit.interval.ms: 600000 }
timeline:
  - { at: 7s, drop: OffsetCommit request, from: g/1, for: 9s }
  - { id: joined, at: 8s, join: g }
  - { at: 15s, expect: "callbacks(g/1, revoked) == 0" }
duration: 30s
settle: 0s
expect:
  - elapsed(joined, callbacks(g/1, revoked) == 1) between 8s and 9.5s
  - gap(g/1) < 1s after joined
  - count(assignment(g/2)) == 1
  - redelivered(g) == 0
  - skipped(g) == 0
