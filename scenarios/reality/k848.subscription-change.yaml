# yaml-language-server: $schema=../scenario.schema.json
name: a changed subscription is sent with the next regular heartbeat and raises the group epoch
about: |
  Both members add a topic with 4 partitions. The coordinator learns of each change 0 to 5 s later, so the first member
  briefly gets the whole topic. Member 1 later drops the topic again.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  t6: { partitions: 6, replication.factor: 3 }
  s4: { partitions: 4, replication.factor: 3 }
producers:
  p: { topics: [t6, s4], rate: 24/s, config: { acks: 1, linger.ms: 20 } }
consumers:
  m: { topics: [t6], members: { 1: { start: 0s }, 2: { start: 8s..13s } }, poll.every: 100ms, config: { group.protocol: consumer, auto.offset.reset: earliest } }
timeline:
  - { id: more, at: 30s..35s, subscribe: m/1, to: [t6, s4] }
  - { id: more2, subscribe: m/2, to: [t6, s4] }
  - wait: 20s
  - expect:
      - group_epoch(m) == 5  # one more for each member
      - count(assignment(m/1)) == 5
      - count(assignment(m/2)) == 5
  - { id: less, after: more, delay: 25s, subscribe: m/1, to: [t6] }
  - wait: 16s
expect:
  - elapsed(more, group_epoch(m) == 5) < 5.4s
  - elapsed(more, count(assignment(m/2)) == 5) < 15.9s
  - elapsed(more, count(assignment(m/1)) == 5) < 15.9s
  - elapsed(less, group_epoch(m) == 6) < 5.3s
  - owner(m, s4-0) == m/2
  - owner(m, s4-1) == m/2
  - owner(m, s4-2) == m/2
  - owner(m, s4-3) == m/2
  - exceptions(m) == 0
  - skipped(m) == 0
