# yaml-language-server: $schema=../scenario.schema.json
name: a new share group starts at the end of the log by default
about: |
  share.auto.offset.reset defaults to latest, so the group receives the 10 new records and none of the 40 old ones. A
  group with earliest receives all 50.
kafka: "4.3"
settle: 0s
cluster: { brokers: 3, controllers: 1 }
topics:
  q: { assignment: [[1, 2, 3]], preload: { records: 40, spacing: 20ms, batch: 1, key: sequence(40) } }
producers:
  p: { topic: q, config: { acks: all, linger.ms: 0 } }
consumers:
  s: { topics: [q], share: true }
  e: { topics: [q], share: true, config: { share.auto.offset.reset: earliest } }
timeline:
  - { at: 37s, send: p, records: 10 }
  - wait: delivered(s) == 10
    within: 5s
  - wait: 20s
expect:
  - deliveries(s, k0) == 0
  - deliveries(s, k39) == 0
  - delivered(s) == 10
  - delivered(e) == 50
  - redelivered(s) == 0
