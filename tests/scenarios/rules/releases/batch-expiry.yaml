name: before KIP-91 a queued batch expires after request.timeout.ms
# P-30. The partition has no leader for 45 s.
duration: 60s
cluster: { zookeeper: 3 }
topics: { t: { assignment: [[1]] } }
producers:
  p: { topic: t, config: { retries: 1000000 } }
timeline:
  - { at: 1s, send: p, values: [a], gets: ok }
  - { at: 2s, crash: broker 1, for: 45s }
  - { id: late, at: 12s, send: p, values: [b], wait: false }
variants:
  older: { kafka: 2.0 }
  newer: { kafka: 2.1 }
  switched: { kafka: 2.1, rules.delivery_timeout: false }
expect:
  - older: ["exceptions(p, TimeoutException) == 1", "elapsed(late, failed(p) == 1) between 30s and 30.1s"]
  - switched: failed(p) == 1
  - newer: [failed(p) == 0, acked(p) == 2]
