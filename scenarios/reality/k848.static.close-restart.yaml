# yaml-language-server: $schema=../scenario.schema.json
name: a static member that closes and restarts gets its partitions back at once
about: |
  close() sends a heartbeat with epoch -2, and the coordinator keeps the member and its partitions. A new process with
  the same group.instance.id replaces it in its first heartbeat. No epoch changes, and no other member has a callback.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1, config: { group.consumer.min.session.timeout.ms: 6000 } }
topics:
  t6: { partitions: 6, replication.factor: 3 }
producers:
  p: { topic: t6, rate: 24/s, partition: round_robin, config: { acks: 1, linger.ms: 20 } }
consumers:
  m: { topics: [t6], members: { 1: { start: 0s }, 2: { start: 8s..13s } }, static: true, poll.every: 100ms, config: { group.protocol: consumer, auto.offset.reset: earliest, consumer.session.timeout.ms: 20000 } }
timeline:
  - { id: close, at: 30s..35s, shutdown: m/2 }
  - after: close
    delay: 5s
    expect:
      - group_epoch(m) == 3
      - members(m) == 2  # the coordinator keeps the member
      - count(assignment(m/1)) == 3
  - { id: back, after: close, delay: 5.7s, start: m/2 }
  - wait: 12s
expect:
  - elapsed(back, count(assignment(m/2)) == 3) < 1.3s  # recorded: 0.27 s to 1.11 s
  - group_epoch(m) == 3
  - callbacks(m/1, revoked) unchanged after close
  - callbacks(m/1, assigned) unchanged after close
  - rebalances(m) == 0 after close
  - redelivered(m) == 0
  - skipped(m) == 0
