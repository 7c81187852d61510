name: what a loop would have sent, had no error ended it
duration: 60s
topics: { t: { partitions: 1 }, three: { config: { min.insync.replicas: 3 } } }
producers:
  first: { topic: t, rate: 20/s, transaction: { every: 1s }, config: { transactional.id: one } }
  second: { topic: t, rate: 20/s, start: 30s, transaction: { every: 1s }, config: { transactional.id: one } }
  stops: { topic: three, rate: 20/s, on.failure: stop, config: { delivery.timeout.ms: 3000, request.timeout.ms: 1000, linger.ms: 0 } }
  ends: { topic: t, rate: 20/s, count: 500 }
cluster: { features: { transaction.version: 1 } }
timeline: [{ at: 20s, crash: broker 3 }]
expect:
  - 1200 - sent(first) == not_taken(first)
  - not_taken(first) > 500
  - 1200 - sent(stops) == not_taken(stops)
  - not_taken(stops) > 500
  - not_taken(second) == 0
  - not_taken(ends) == 0
