# yaml-language-server: $schema=../scenario.schema.json
name: after a crash, the records since the last automatic commit are redelivered
about: |
  The member commits every 5 s inside poll() and crashes at a random time. Its session of 6 s expires. A new member
  joins about 12 s after the crash and resumes from the last commit. No record is skipped.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1, config: { group.consumer.min.session.timeout.ms: 6000 } }
topics:
  t2: { partitions: 2, replication.factor: 3 }
producers:
  p: { topic: t2, rate: 10/s, partition: round_robin, config: { acks: 1, linger.ms: 5 } }
consumers:
  m: { topics: [t2], poll.every: 100ms, config: { group.protocol: consumer, auto.commit.interval.ms: 5000, consumer.session.timeout.ms: 6000 } }
timeline:
  - { id: kill, at: 30s..35s, crash: m/1 }
  - after: kill
    delay: 11.5s
    expect:
      - members(m) == 0
  - { id: join, after: kill, delay: 12s..13s, join: m }
  - id: back
    wait: delivered(m/2) > 0
  - wait: 8s
expect:
  - elapsed(join, delivered(m/2) > 0) between 0s and 0.6s  # there is no initial rebalance delay
  - redelivered(m) between 0 and 53  # 10 records/s for up to 5.1 s
  - skipped(m) == 0
  - exceptions(m) == 0
