# fix: producers.hasty.config.enable.idempotence=true | sometimes | at most 0
name: a fault long after the largest finding adds to the explained count
duration: 180s
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  patient: { topic: t, rate: 40/s, config: { acks: all } }
  hasty: { topic: t, rate: 40/s, config: { acks: 1, enable.idempotence: false } }
  quick: { topic: t, rate: 40/s, config: { acks: all, request.timeout.ms: 10s } }
  late: { topic: t, rate: 40/s, start: 140s, config: { acks: all } }
consumers:
  reader: { assign: [t-0], config: { auto.offset.reset: latest } }
timeline:
  - { id: silence, at: 5s, isolate: broker 1, for: 60s }
  - { id: kill, at: 150s, crash: leader of t-0, for: 20s }
