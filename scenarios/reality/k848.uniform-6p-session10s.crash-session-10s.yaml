# yaml-language-server: $schema=../scenario.schema.json
name: a session of 10 s expires 5 to 10 s after a crash
about: |
  One of three members crashes. The session counts from its last heartbeat, and heartbeats are 5 s apart. Each remaining
  member gets its new partition with its own next heartbeat.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1, config: { group.consumer.min.session.timeout.ms: 6000 } }
topics:
  t: { partitions: 6, replication.factor: 3 }
producers:
  p: { topic: t, rate: 120/s, value.size: 16B, partition: round_robin, config: { acks: 1, linger.ms: 20 } }
consumers:
  m:
    topics: [t]
    members: { 1: { start: 0s }, 2: { start: 8s..13s }, 3: { start: 20s..25s } }
    poll.every: 100ms
    config: { group.protocol: consumer, auto.offset.reset: earliest, consumer.session.timeout.ms: 10000 }
timeline:
  - at: 39s
    expect:
      - group_epoch(m) == 4
      - state(m) == Stable
  - { id: kill, at: 40s..45s, crash: m/3 }
  - id: expired
    wait: group_epoch(m) == 5
  - wait: 12s
expect:
  - elapsed(kill, members(m) == 2) between 4.9s and 10.3s
  - elapsed(kill, group_epoch(m) == 5) between 4.9s and 10.3s
  - elapsed(expired, state(m) == Reconciling) < 5.2s
  - elapsed(expired, count(assignment(m/1)) == 3) < 5.3s
  - elapsed(expired, count(assignment(m/2)) == 3) < 5.3s
  - rebalance_pause(m) between 4.9s and 15.5s after kill
  - callbacks(m/1, revoked) unchanged after kill
  - callbacks(m/2, revoked) unchanged after kill
  - moved(m, 5) == 2
  - reason(m, 5) == expired
  - group_epoch(m) == 5
  - skipped(m) == 0
