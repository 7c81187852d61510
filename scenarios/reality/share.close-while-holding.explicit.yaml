# yaml-language-server: $schema=../scenario.schema.json
name: close() of a share consumer releases its records at once
about: |
  The closing member ends its share session. The leader releases its records, and the other member receives them with
  delivery count 2, long before the lock of 15 s expires.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  q2: { assignment: [[1, 2, 3]], preload: { records: 20, batch: 1, key: sequence(20) } }
consumers:
  s:
    topics: [q2]
    share: true
    members: 2
    process: manual
    config: { share.acknowledgement.mode: explicit, share.auto.offset.reset: earliest, share.record.lock.duration.ms: 15000 }
timeline:
  - { poll: s/1, timeout: 40s }
  - id: taken
    wait: delivered(s/1) == 20
  - { id: waiting, after: taken, delay: 1s, poll: s/2, timeout: 60s }
  - { id: close, after: taken, delay: 2.2s..5.2s, leave: s/1 }
  - wait: delivered(s/2) == 20
  - wait: 1s
expect:
  - elapsed(close, delivered(s/2) == 20) < 0.6s  # 0.04 to 0.40 s recorded
  - elapsed(taken, delivered(s/2) == 20) between 2.1s and 5.9s
  - deliveries(s, k0) == 2
  - deliveries(s, k19) == 2
  - acquired(s) == 20
