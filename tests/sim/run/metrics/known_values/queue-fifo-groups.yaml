name: consumers of a FIFO queue work on different message groups in parallel
duration: 40s
queues: { q: { kind: sqs, fifo: true }, two: { kind: sqs, fifo: true } }
producers:
  p: { queue: q, rate: 100/s, count: 50, key: sequence(5) }
  a: { queue: two, rate: 100/s, count: 5, key: constant(a) }
  b: { queue: two, rate: 100/s, count: 5, key: constant(b) }
consumers:
  w: { queue: q, members: 5, process: 1s, prefetch: 10, start: 10s }
  v: { queue: two, members: 3, process: 1s, start: 10s }
timeline:
  - { at: 10.5s, expect: in_hand(w) == 50 }
  - { at: 10.5s, expect: in_hand(v) == 2 }
  - { at: 20.5s, expect: processed(w) == 50 }
expect:
  - processed_out_of_order(w) == 0
  - deliveries(v, b) == 5
