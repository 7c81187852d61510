name: before KIP-951 a producer waits for its backoff after a leader change
# P-48.
topics: { t: { assignment: [[1, 2, 3]] } }
producers:
  p: { topic: t, config: { retry.backoff.ms: 500 } }
timeline:
  - { at: 1s, send: p, values: [a], gets: ok }
  - { reassign: t-0, to: [2, 1, 3] }
  - { at: 2s, elect: t-0, type: preferred }
  - { id: second, at: 4s, send: p, values: [b], wait: false }
variants:
  older: { kafka: 3.6 }
  newer: { kafka: 3.7 }
expect:
  - errors(p, NOT_LEADER_OR_FOLLOWER) == 1
  - older: elapsed(second, acked(p) == 2) between 500ms and 520ms
  - newer: elapsed(second, acked(p) == 2) < 20ms
