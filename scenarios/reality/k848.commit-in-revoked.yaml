# yaml-language-server: $schema=../scenario.schema.json
name: a commit inside onPartitionsRevoked is accepted, so a join redelivers nothing
about: |
  The member still owns the partitions during the callback, and the coordinator accepts its member epoch. Nothing else
  commits here. Without this commit, the new owner would start at the beginning of the partition.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  t6: { partitions: 6, replication.factor: 3 }
producers:
  p: { topic: t6, rate: 24/s, partition: round_robin, config: { acks: 1, linger.ms: 20 } }
consumers:
  m:
    topics: [t6]
    members: { 1: { start: 0s }, 2: { start: 8s..13s } }
    poll.every: 100ms
    commit: none
    on.revoked: commit
    config: { group.protocol: consumer, auto.offset.reset: earliest }
timeline:
  - { id: join3, at: 30s..35s, join: m }
  - wait: 14s
expect:
  - moved(m, 4) == 2
  - callbacks(m/1, revoked) == 2  # at the second and the third join
  - callbacks(m/2, revoked) == 1
  - count(assignment(m/3)) == 2
  - exceptions(m) == 0
  - redelivered(m) == 0
  - skipped(m) == 0
