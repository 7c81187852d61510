# The experiments scenarios/reality/rf-1-leader-crash.* that differ, with their producers side by side.
name: The only replica of a partition crashes and starts again
duration: 32s
cluster: { host: { start: 1.5s..7s } }
topics:
  a: { assignment: [[1]] }
  b: { assignment: [[1]] }
  c: { assignment: [[1]] }
producers:
  acks0: { topic: a, rate: 40/s, value.size: 16B, config: { acks: 0 } }
  acks1: { topic: b, rate: 40/s, value.size: 16B, config: { acks: 1 } }
  plain: { topic: c, rate: 40/s, value.size: 16B, config: { enable.idempotence: false } }
timeline:
  - { at: 5s, crash: broker 1, for: 12s }
