name: a slow message delays the messages that its consumer has prefetched, and can exceed a visibility timeout
duration: 30s
queues: { one: {}, ten: {}, hidden: { kind: sqs, visibility.timeout: 5s } }
producers:
  p: { queue: [one, ten, hidden], rate: 100/s, count: 1000, key: sequence(1000), start: 1s }
consumers:
  prefetch-1: { queue: one, members: 2, prefetch: 1, slow.records: { keys: [k100], process: 15s } }
  prefetch-10: { queue: ten, members: 2, prefetch: 10, slow.records: { keys: [k100], process: 15s } }
  sqs: { queue: hidden, members: 2, slow.records: { keys: [k100], times: 1, process: 15s } }
timeline:
  - at: 15s
    expect:
      - processed(prefetch-1) == 999
      - processed(prefetch-10) == 990
expect:
  - processed(prefetch-10) == 1000
  - deliveries(sqs, k100) == 2
  - deliveries(sqs, k101) == 1
