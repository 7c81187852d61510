name: consumers of SQS, Redis and a service keep their messages through a long freeze
duration: 100s
queues: { stream: { kind: redis }, sqs: { kind: sqs }, idle: { kind: sqs } }
direct: { pay: { timeout: 5min } }
producers:
  p: { queue: [stream, sqs], rate: 1000/s, burst: 100, count: 100 }
  late: { queue: idle, rate: 10/s, count: 5, start: 30s }
  caller: { queue: pay, rate: 1000/s, burst: 10, count: 10, start: 1s }
consumers:
  r: { queue: stream, process: 20ms, prefetch: 10, start: 1s }
  s: { queue: sqs, members: 2, process: 20ms, prefetch: 10, start: 1s }
  i: { queue: idle }
  till: { queue: pay, process: 20ms }
timeline:
  - { at: 1.05s, freeze: [r/1, s/1, i/1, till/1], for: 70s }
expect:
  - processed(r) == 100
  - processed_again(s) == 8
  - delivered(i) == 5  # its long poll ended before the messages arrived
  - acked(caller) == 10
  - processed(till) == 10
