# The set-up of scenarios/durability/failed-yet-stored.yaml as it was recorded, with a cold start.
name: Idempotence covers the producer's own retries, not resends by the application
duration: 60s
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  p: { topic: t, rate: 50/s, on.failure: resend, config: { acks: all, delivery.timeout.ms: 6s, request.timeout.ms: 5s, linger.ms: 0 } }
timeline:
  - { id: cut, at: 20s, cut: leader of t-0, from: p, direction: out, for: 25s }
variants:
  resend: {}
  longer-delivery-timeout: { producers.p.config: { delivery.timeout.ms: 120s, request.timeout.ms: 30s } }
expect:
  - resend: ["exceptions(p, TimeoutException) > 0", duplicated(p) > 0]
  - longer-delivery-timeout: [duplicated(p) == 0, failed(p) == 0]
  - lost(p) == 0
  - resend: duplicated(p) <= 10  # only the requests in flight
