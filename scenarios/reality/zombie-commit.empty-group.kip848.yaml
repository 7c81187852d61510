# yaml-language-server: $schema=../scenario.schema.json
name: a removed member can commit to its empty group once it knows that it was removed
about: |
  The member is frozen for 12 s, and its session of 6 s expires. Its first commit fails if it is sent with the old
  epoch, before the heartbeat response arrives. Later commits have no epoch, and the empty group accepts them. The
  classic protocol rejects both.
kafka: "4.3"
settle: 0s
cluster:
  brokers: 3
  controllers: 1
  config:
    group.consumer.min.session.timeout.ms: 6000
    offsets.retention.check.interval.ms: 86400000  # this check deletes an empty group, and fell into no recording
topics:
  t2: { partitions: 2, replication.factor: 3 }
producers:
  p: { topic: t2, rate: 10/s, partition: round_robin, config: { acks: 1, linger.ms: 5 } }
consumers:
  m: { topics: [t2], poll.every: 100ms, commit: none, config: { group.protocol: consumer, consumer.session.timeout.ms: 6000 } }
timeline:
  - { id: pause, at: 30s..35s, freeze: m/1, for: 12s }
  - after: pause
    delay: 11.9s
    expect:
      - members(m) == 0
  - { commit: m/1 }  # both commits run before the next poll
  - { id: second, commit: m/1, gets: ok }
  - wait: members(m) == 1
  - wait: 8s
expect:
  - elapsed(pause, members(m) == 0) between 0.8s and 6.3s  # 6 s after the last heartbeat
  - exceptions(m/1, CommitFailedException) in [0, 1]  # the first commit may fail
  - count(assignment(m/1)) == 2
