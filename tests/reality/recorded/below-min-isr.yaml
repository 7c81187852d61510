# The experiments scenarios/reality/below-min-isr.*, with their five producers side by side as in the older recordings.
name: Five producers write to partitions whose ISR falls below min.insync.replicas
duration: 85s
cluster: { config: { min.insync.replicas: 2 }, host: { start: 1.5s..7s } }
topics:
  a: { assignment: [[1, 2, 3]] }
  b: { assignment: [[1, 2, 3]] }
  c: { assignment: [[1, 2, 3]] }
  d: { assignment: [[1, 2, 3]] }
  e: { assignment: [[1, 2, 3]] }
producers:
  acks1: { topic: a, rate: 20/s, value.size: 16B, config: { acks: 1 } }
  idempotent: { topic: b, rate: 20/s, value.size: 16B }
  plain: { topic: c, rate: 20/s, value.size: 16B, config: { enable.idempotence: false } }
  idempotent-15s:
    topic: d
    rate: 20/s
    value.size: 16B
    config: { request.timeout.ms: 10000, delivery.timeout.ms: 15000 }
  plain-15s:
    topic: e
    rate: 20/s
    value.size: 16B
    config: { enable.idempotence: false, request.timeout.ms: 10000, delivery.timeout.ms: 15000 }
timeline:
  - { id: first, at: 4s..6s, crash: broker 3, for: 60s }
  - { id: second, after: first, delay: 0s, crash: broker 2, for: 60s }
variants:
  both-followers-at-once: {}
  followers-5s-apart: { timeline.second.delay: 5s, timeline.second.for: 55s }
  min-3-one-dead:
    duration: 75s
    cluster.config.min.insync.replicas: 3
    timeline: [{ at: 4s..6s, crash: broker 3, for: 50s }]
show:
  - errors(idempotent, NOT_ENOUGH_REPLICAS)
  - errors(plain, NOT_ENOUGH_REPLICAS)
  - errors(idempotent-15s, NOT_ENOUGH_REPLICAS)
  - errors(plain-15s, NOT_ENOUGH_REPLICAS)
  - producer_epoch(idempotent-15s)
