name: endless redeliveries advance the time and do not starve a stream's new entries
duration: 1s
settle: 0s
cluster: { network: { latency: 0s, clients: +0s } }
queues: { rabbit: {}, sqs: { kind: sqs }, stream: { kind: redis } }
producers:
  p: { queue: [rabbit, sqs, stream], rate: 100/s, count: 20, key: sequence(20), start: 700ms }
consumers:
  b: { queue: rabbit, on.failure: { fail.keys: [k3] } }
  s: { queue: sqs, prefetch: 10, on.failure: { fail.keys: [k3], then: nack } }
  r: { queue: stream, claim: 1us, on.failure: { fail.keys: [k3] } }
expect:
  - processed(b) == 19
  - processed(s) == 19
  - processed(r) == 19
