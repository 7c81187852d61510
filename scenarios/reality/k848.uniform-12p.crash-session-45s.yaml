# yaml-language-server: $schema=../scenario.schema.json
name: a crashed member keeps its partitions until its session expires, and the others never pause
about: |
  One of three members crashes. The session of 45 s counts from its last heartbeat, so it expires 40 to 45 s after the
  crash. Each remaining member gets its new partitions with its own next heartbeat.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1, config: { group.consumer.min.session.timeout.ms: 6000 } }
topics:
  t: { partitions: 12, replication.factor: 3 }
producers:
  p: { topic: t, rate: 120/s, value.size: 16B, partition: round_robin, config: { acks: 1, linger.ms: 20 } }
consumers:
  m:
    topics: [t]
    members: { 1: { start: 0s }, 2: { start: 8s..13s }, 3: { start: 20s..25s } }
    poll.every: 100ms
    config: { group.protocol: consumer, auto.offset.reset: earliest }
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
  - elapsed(kill, members(m) == 2) between 39.9s and 45.3s
  - elapsed(kill, group_epoch(m) == 5) between 39.9s and 45.3s
  - elapsed(expired, state(m) == Reconciling) < 5.2s
  - elapsed(expired, count(assignment(m/1)) == 6) < 5.3s
  - elapsed(expired, count(assignment(m/2)) == 6) < 5.3s
  - rebalance_pause(m) between 39.9s and 50.5s after kill
  - callbacks(m/1, revoked) unchanged after kill
  - callbacks(m/2, revoked) unchanged after kill
  - moved(m, 5) == 4
  - reason(m, 5) == expired
  - group_epoch(m) == 5
  - skipped(m) == 0
