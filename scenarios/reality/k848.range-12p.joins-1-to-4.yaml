# yaml-language-server: $schema=../scenario.schema.json
name: with the range assignor, a join also moves partitions between the old members
about: |
  The assignor gives contiguous ranges to the members in the order of their random ids. If the new member is first or
  last in that order, 6 of the 12 partitions move instead of 4. A member that both loses and gains partitions revokes
  first, and gets the others one heartbeat later.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  t: { partitions: 12, replication.factor: 3 }
producers:
  p: { topic: t, rate: 120/s, value.size: 16B, partition: round_robin, config: { acks: 1, linger.ms: 20 } }
consumers:
  m: { topics: [t], poll.every: 100ms, config: { group.protocol: consumer, group.remote.assignor: range, auto.offset.reset: earliest } }
timeline:
  - { id: join2, at: 20s..25s, join: m }
  - wait: 14s
  - expect:
      - group_epoch(m) == 3
      - moved(m, 3) == 6
      - callbacks(m/1, revoked) == 1
      - assignment(m/1) in [[t-0, t-1, t-2, t-3, t-4, t-5], [t-6, t-7, t-8, t-9, t-10, t-11]]
      - assignment(m/2) in [[t-0, t-1, t-2, t-3, t-4, t-5], [t-6, t-7, t-8, t-9, t-10, t-11]]
  - { id: join3, at: 40s..45s, join: m }
  - wait: 14s
  - expect:
      - group_epoch(m) == 4
      - moved(m, 4) in [4, 6]  # by the position of the new member id
      - assignment(m/3) in [[t-0, t-1, t-2, t-3], [t-4, t-5, t-6, t-7], [t-8, t-9, t-10, t-11]]
  - { id: join4, at: 60s..65s, join: m }
  - wait: 14s
expect:
  - time(count(assignment(m/1)) == 12) < 0.5s
  - elapsed(join2, group_epoch(m) == 3) < 0.3s
  - elapsed(join3, group_epoch(m) == 4) < 0.3s
  - elapsed(join4, group_epoch(m) == 5) < 0.3s
  - any:
      - elapsed(join2, count(assignment(m/2)) == 6) between 5s and 5.5s
      - elapsed(join2, count(assignment(m/2)) == 6) < 0.3s  # rare: revoked before the first acknowledgement
      - elapsed(join2, count(assignment(m/2)) == 6) between 10s and 10.8s  # rare: revoked after the second heartbeat
  - any:
      - elapsed(join3, count(assignment(m/3)) == 4) between 5s and 5.7s
      - elapsed(join3, count(assignment(m/3)) == 4) between 10s and 10.9s
  - any:
      - elapsed(join4, count(assignment(m/4)) == 3) between 5s and 5.7s
      - elapsed(join4, count(assignment(m/4)) == 3) between 10s and 10.9s
  - rebalance_pause(m) < 5.3s
  - group_epoch(m) == 5
  - moved(m, 5) in [4, 6]
  - assignment(m/1) in [[t-0, t-1, t-2], [t-3, t-4, t-5], [t-6, t-7, t-8], [t-9, t-10, t-11]]
  - assignment(m/2) in [[t-0, t-1, t-2], [t-3, t-4, t-5], [t-6, t-7, t-8], [t-9, t-10, t-11]]
  - assignment(m/3) in [[t-0, t-1, t-2], [t-3, t-4, t-5], [t-6, t-7, t-8], [t-9, t-10, t-11]]
  - assignment(m/4) in [[t-0, t-1, t-2], [t-3, t-4, t-5], [t-6, t-7, t-8], [t-9, t-10, t-11]]
  - skipped(m) == 0
  - redelivered(m) == 0
