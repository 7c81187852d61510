# yaml-language-server: $schema=../scenario.schema.json
name: after a member closes, each new owner takes over with its own next heartbeat
about: |
  Four members own 2, 2, 1 and 1 partitions, and member 2 closes. That raises the group epoch at once. The next
  heartbeat of any member computes the target assignment. The remaining members revoke nothing.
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
    members: { 1: { start: 0s }, 2: { start: 8s..13s }, 3: { start: 20s..25s }, 4: { start: 32s..37s } }
    poll.every: 100ms
    config: { group.protocol: consumer, auto.offset.reset: earliest, consumer.session.timeout.ms: 10000 }
timeline:
  - at: 49s
    expect:
      - group_epoch(m) == 5
      - state(m) == Stable
  - { id: close, at: 50s..55s, leave: m/2 }
  - wait: 5.3s
  - expect: ["count(assignment(m/1)) == 2", "count(assignment(m/3)) == 2", "count(assignment(m/4)) == 2"]
  - wait: 10.7s
expect:
  - callbacks(m/2, revoked) in [2, 3]  # close() is the last one
  - elapsed(close, group_epoch(m) == 6) < 0.4s
  - elapsed(close, state(m) == Assigning) < 0.4s
  - elapsed(close, state(m) == Reconciling) < 5.3s
  - callbacks(m/1, revoked) unchanged after close
  - callbacks(m/3, revoked) unchanged after close
  - callbacks(m/4, revoked) unchanged after close
  - rebalance_pause(m) < 5.4s after close
  - reason(m, 6) == leave
  - group_epoch(m) == 6
  - moved(m, 6) in [1, 2]
  - skipped(m) == 0
  - redelivered(m) == 0
