name: a run settles until consumers of queues have restarted and claimed pending entries
duration: 5s
queues: { rabbit: {}, sqs: { kind: sqs }, stream: { kind: redis } }
producers:
  p: { queue: [rabbit, sqs, stream], rate: 1000/s, burst: 20, count: 20 }
consumers:
  back: { queue: rabbit, process: 100ms, prefetch: 1, start: 1s }
  claims: { queue: stream, members: 2, process: 100ms, prefetch: 10, claim: 60s, start: 1s }
  restarted: { queue: sqs, process: 1s, prefetch: 10, start: 1s }
timeline:
  - { at: 1.05s, restart: restarted, down: 100s }
  - { at: 1.05s, crash: back/1, for: 90s }
  - { at: 1.05s, crash: claims/1 }
expect:
  - processed(restarted) == 20
  - processed(back) == 20
  - processed(claims) == 20
