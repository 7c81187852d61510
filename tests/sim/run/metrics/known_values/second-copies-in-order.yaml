name: what is stored twice is out of order only behind a later record
duration: 40s
topics: { t: { assignment: [[1]] }, u: { assignment: [[1]] } }
producers:
  one: { topic: t, config: { acks: 1, enable.idempotence: false, request.timeout.ms: 1000 } }
  two: { topic: u, config: { acks: 1, enable.idempotence: false, request.timeout.ms: 1000, linger.ms: 0 } }
timeline:
  - { at: 1s, send: two, values: [x] }
  - { at: 2s, drop: Produce response, to: one, count: 1 }
  - { at: 2s, hold: Produce response, to: two, count: 2 }
  - { at: 3s, send: one, values: [a], wait: false }
  - { at: 3s, send: two, values: [a], wait: false }
  - { at: 3.1s, send: two, values: [b] }
expect:
  - duplicated(one) == 1
  - reordered(one) == 0
  - reordered(t-0) == 0
  - duplicated(two) == 2
  - reordered(two) == 1
