# yaml-language-server: $schema=../scenario.schema.json
name: a member that exceeds max.poll.interval.ms leaves when its next heartbeat is due
about: |
  The limit is 8 s, and the application sleeps for 15 s. The network thread wakes every 5 s, so the member leaves 8 to
  13 s after its last poll. commitSync() then fails, because the group is not empty. The next poll calls
  onPartitionsLost and rejoins.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  t6: { partitions: 6, replication.factor: 3 }
producers:
  p: { topic: t6, rate: 24/s, partition: round_robin, config: { acks: 1, linger.ms: 20 } }
consumers:
  m: { topics: [t6], members: { 1: { start: 0s }, 2: { start: 8s..13s } }, poll.every: 100ms, commit: none, config: { group.protocol: consumer, auto.offset.reset: earliest, max.poll.interval.ms: 8000 } }
timeline:
  - { id: asleep, at: 30s..35s, sleep: m/2, for: 15s }
  - { after: asleep, delay: 7.5s, id: late, note: the limit is near }
  - { id: woken, after: late, commit: m/2, gets: CommitFailedException }  # runs when the sleep ends
  - id: lost
    wait: count(assignment(m/2)) == 0
  - wait: 12s
expect:
  - elapsed(asleep, members(m) == 1) between 7.9s and 13.3s
  - any:
      - elapsed(asleep, count(assignment(m/1)) == 6) between 7.9s and 18.4s
      - elapsed(asleep, count(assignment(m/1)) == 6) == none  # 3 of 12 real groups: m/2 rejoined before m/1's heartbeat
  - any:
      - elapsed(asleep, member_epoch(m/2) == 5) between 15s and 15.5s
      - elapsed(asleep, member_epoch(m/2) == 5) between 20s and 20.3s  # 2 of 12: it rejoined in an assignment interval
  - any:  # recorded: 20.28 s to 21.07 s after the sleep began
      - elapsed(lost, count(assignment(m/2)) == 3) between 4.9s and 6.3s
      - elapsed(lost, count(assignment(m/2)) == 3) < 0.4s
      - elapsed(lost, count(assignment(m/2)) == 3) between 10s and 11s
  - exceptions(m/2, CommitFailedException) == 1
  - group_epoch(m) == 5  # two joins, the leave and the rejoin
  - count(assignment(m/1)) == 3
  - count(assignment(m/2)) == 3
