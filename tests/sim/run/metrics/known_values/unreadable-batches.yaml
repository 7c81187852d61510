name: a damaged batch is lost only if no replica can read it
topics: { one: { assignment: [[1]] }, spare: { assignment: [[1, 2]] }, both: { assignment: [[1, 2]] } }
producers:
  a: { topic: one, config: { batch.size: 0 } }
  b: { topic: spare, config: { batch.size: 0 } }
  c: { topic: both, config: { batch.size: 0 } }
timeline:
  - { send: a, records: 10 }
  - { send: b, records: 10 }
  - { send: c, records: 10 }
  - { shutdown: broker 2 }
  - { shutdown: broker 1 }
  - { damage: broker 1, partition: one-0, flip: 5 }
  - { damage: broker 1, partition: spare-0, flip: 5 }
  - { damage: broker 1, partition: both-0, flip: 5 }
  - { damage: broker 2, partition: both-0, flip: 5 }
  - { damage: broker 2, partition: both-0, flip: 7 }
  - { start: [broker 1, broker 2] }
  - wait: 30s
expect:
  - lost(a) == 1
  - in_log(a) == 9
  - lost(b) == 0
  - lost(c) == 1
