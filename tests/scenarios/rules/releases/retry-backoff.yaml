name: the retry backoff is constant before KIP-580
# P-25. The leader rejects the batch for 10 s.
topics: { u: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } } }
producers:
  p: { topic: u, config: { delivery.timeout.ms: 10000, request.timeout.ms: 1000 } }
timeline:
  - { at: 1s, shutdown: broker 2 }
  - { at: 10s, send: p, values: [a], gets: TimeoutException }
variants:
  older: { kafka: 3.6 }
  newer: { kafka: 3.7 }
expect:
  - older: retries(p) between 95 and 100
  - newer: retries(p) between 11 and 16
