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
  # As in the recordings, m/1 must send a heartbeat between the leave and the rejoin. The sleep therefore begins soon
  # after a heartbeat of m/2, which then leaves at least 5 s before it rejoins.
  - { id: assigned, wait: count(assignment(m/2)) == 3 }
  - { id: asleep, after: assigned, delay: 15.4s..16.8s, sleep: m/2, for: 15s }
  - { after: asleep, delay: 7.5s, id: late, note: the limit is near }
  - { id: woken, after: late, commit: m/2, gets: CommitFailedException }  # runs when the sleep ends
  - id: lost
    wait: count(assignment(m/2)) == 0
  - wait: 12s
expect:
  - elapsed(asleep, members(m) == 1) between 7.9s and 13.3s
  - elapsed(asleep, count(assignment(m/1)) == 6) between 7.9s and 18.4s
  - elapsed(asleep, member_epoch(m/2) == 5) between 15s and 15.5s
  - any:  # recorded: 20.28 s to 21.07 s after the sleep began
      - elapsed(lost, count(assignment(m/2)) == 3) between 4.9s and 6.3s
      - elapsed(lost, count(assignment(m/2)) == 3) < 0.4s
      - elapsed(lost, count(assignment(m/2)) == 3) between 10s and 11s
  - exceptions(m/2, CommitFailedException) == 1
  - group_epoch(m) == 5  # two joins, the leave and the rejoin
  - count(assignment(m/1)) == 3
  - count(assignment(m/2)) == 3
