# warning in line 3: a received message is visible again at once
name: an SQS queue that hides nothing
queues: { q: { kind: sqs, visibility.timeout: 0s } }
producers: { p: { queue: q, rate: 1/s } }
consumers: { w: { queue: q } }
