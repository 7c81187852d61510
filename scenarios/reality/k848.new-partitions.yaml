# yaml-language-server: $schema=../scenario.schema.json
name: members learn of new partitions from the coordinator, in a heartbeat response
about: |
  The first heartbeat after the change raises the group epoch and computes the target assignment. Each member gets its
  new partitions with its own next heartbeat. metadata.max.age.ms has no effect, and no old partition moves.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  np: { partitions: 6, replication.factor: 3 }
producers:
  p: { topic: np, rate: 24/s, config: { acks: 1, linger.ms: 20 } }
consumers:
  m: { topics: [np], members: { 1: { start: 0s }, 2: { start: 8s..13s } }, poll.every: 100ms, config: { group.protocol: consumer, auto.offset.reset: earliest } }
timeline:
  - { id: grow, at: 30s..35s, add_partitions: np, to: 9 }
  - wait: 12s
expect:
  - elapsed(grow, group_epoch(m) == 4) < 5.3s
  - elapsed(grow, count(assignment(m/1)) in [4, 5]) < 5.4s
  - elapsed(grow, count(assignment(m/2)) in [4, 5]) < 5.4s
  - callbacks(m/1, revoked) unchanged after grow
  - callbacks(m/2, revoked) unchanged after grow
  - reason(m, 4) == metadata
  - moved(m, 4) == 0  # the new partitions had no owner
  - member_epoch(m/1) == 4
  - member_epoch(m/2) == 4
