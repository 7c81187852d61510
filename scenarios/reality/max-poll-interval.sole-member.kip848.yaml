# yaml-language-server: $schema=../scenario.schema.json
name: a commit after max.poll.interval.ms is accepted if the group is empty
about: |
  The limit is 8 s, and the application sleeps for 13 s. A member that knows that it has left commits without an epoch,
  and an empty group accepts that. The member then rejoins at the committed offset, so nothing is redelivered.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  t2: { partitions: 2, replication.factor: 3 }
producers:
  p: { topic: t2, rate: 10/s, partition: round_robin, config: { acks: 1, linger.ms: 5 } }
consumers:
  m: { topics: [t2], poll.every: 100ms, config: { group.protocol: consumer, auto.commit.interval.ms: 5000, max.poll.interval.ms: 8000 } }
timeline:
  - { id: asleep, at: 30s..35s, sleep: m/1, for: 13s }
  - { id: late, after: asleep, delay: 12.9s, commit: m/1, gets: ok }  # runs when the sleep ends
  - wait: 10s
expect:
  - elapsed(asleep, members(m) == 0) between 7.9s and 13.2s
  - elapsed(asleep, callbacks(m/1, assigned) == 2) between 13s and 13.7s
  - redelivered(m) == 0
  - skipped(m) == 0
  - count(assignment(m/1)) == 2
