# yaml-language-server: $schema=../scenario.schema.json
name: a crashed static member cannot be replaced before its session expires
about: |
  One poll() of the new process throws UnreleasedInstanceIdException. Its later polls return no records, and it never
  joins. The other member takes over when the session expires. A third process then joins as a new member.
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
  - { id: kill, at: 30s..35s, crash: m/2 }
  - { id: first, after: kill, delay: 8s, start: m/2 }
  - after: kill
    delay: 14s
    expect:
      - exceptions(m/2, UnreleasedInstanceIdException) == 1
      - group_epoch(m) == 3
      - count(assignment(m/1)) == 3
  - { after: kill, delay: 26.5s, crash: m/2 }
  - { id: second, after: kill, delay: 27s, start: m/2 }
  - wait: 14s
expect:
  - elapsed(kill, members(m) == 1) between 14.8s and 20.3s  # 20 s after the last heartbeat
  - elapsed(kill, count(assignment(m/1)) == 6) between 14.8s and 25.5s
  - any:
      - elapsed(second, count(assignment(m/2)) == 3) between 5s and 5.8s
      - elapsed(second, count(assignment(m/2)) == 3) < 0.3s
      - elapsed(second, count(assignment(m/2)) == 3) between 10s and 10.8s
  - exceptions(m/2, UnreleasedInstanceIdException) == 1  # only once
  - group_epoch(m) == 5
  - skipped(m) == 0
