name: a FIFO queue accepts 300 calls a second for each action
duration: 10s
queues: { q: { kind: sqs, fifo: true }, standard: { kind: sqs }, backlog: { kind: sqs, fifo: true } }
producers:
  fast: { queue: q, rate: 1000/s, key: constant(a), stop: 5s }
  free: { queue: standard, rate: 1000/s, count: 1000 }
  steady: { queue: backlog, rate: 300/s, count: 1500, key: sequence(100) }
consumers:
  w: { queue: backlog, members: 4, prefetch: 10, start: 6s }
timeline:
  - { at: 8s, expect: processed(w) between 850 and 950 }
expect:
  - acked(fast) between 1790 and 1810
  - failed(fast) > 3000
  - acked(free) == 1000
  - acked(steady) == 1500
  - processed(w) == 1500
