name: a clean stop of a queue's client loses and repeats nothing
duration: 40s
queues: { stream: { kind: redis }, rabbit: {}, sqs: { kind: sqs }, single: { single.active.consumer: true } }
direct: { pay: {} }
producers:
  p: { queue: [stream, rabbit, sqs, single], rate: 1000/s, burst: 100, count: 100 }
  caller: { queue: pay, rate: 1000/s, burst: 20, count: 20, start: 1s }
consumers:
  r: { queue: stream, members: 2, process: 200ms, prefetch: 10, start: 1s }
  b: { queue: rabbit, members: 2, process: 200ms, prefetch: 10, confirm: together, start: 1s }
  s: { queue: sqs, process: 200ms, prefetch: 10, confirm: together, start: 1s }
  a: { queue: single, members: 2, process: 200ms, prefetch: 10, start: 1s }
  till: { queue: pay, members: 2, process: 200ms }
timeline:
  - { at: 1.05s, shutdown: [r/1, b/1, a/1, till/1, caller] }
  - { at: 1.05s, restart: s }
expect:
  - processed(r) == 100
  - delivered(b) == 100
  - processed(b) == 100
  - delivered(s) == 100
  - processed(s) == 100
  - processed(a) == 100
  - processed_out_of_order(a) == 0
  - acked(caller) == 20
  - delivered(till) == 20
