# yaml-language-server: $schema=../scenario.schema.json
name: the coordinator removes a member whose onPartitionsRevoked exceeds max.poll.interval.ms
about: |
  The coordinator tells member 1 to revoke one partition and removes the member exactly 8 s later. Member 2 gets both
  partitions with its next heartbeat. Member 1 believes that it owns its other partition until its callback ends after
  12 s.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  t2: { partitions: 2, replication.factor: 3 }
producers:
  p: { topic: t2, rate: 10/s, partition: round_robin, config: { acks: 1, linger.ms: 5 } }
consumers:
  m: { topics: [t2], members: { 1: { on.revoked: 12s, on.lost: 0s } }, poll.every: 100ms, config: { group.protocol: consumer, max.poll.interval.ms: 8000 } }
timeline:
  # As in the recordings, m/2 must send a heartbeat in the 4 s between the removal of m/1 and its rejoin. That excludes
  # a join 2 to 3 s before a heartbeat of m/1.
  - { id: join2, at: 23.3s..26.7s, join: m }
  - id: told
    when: callbacks(m/1, revoked) == 1
    note: m/1 must revoke one partition
  - id: out
    wait: members(m) == 1
  - wait: 20s
expect:
  - elapsed(join2, callbacks(m/1, revoked) == 1) < 5.3s
  - elapsed(told, members(m) == 1) between 7.7s and 8.2s
  - elapsed(told, assignment(m/2) == [t2-0, t2-1]) between 7.7s and 13.4s
  - elapsed(out, members(m) == 2) between 3.7s and 4.7s  # the member rejoins when its callback ends
  - members(m) == 2
  - count(assignment(m/1)) == 1
  - count(assignment(m/2)) == 1
  - skipped(m) == 0
