name: a lost response has the result that the defaults of the release give
# P-43. 2.0 does not retry, 2.1 retries without idempotence, and 3.0.0 ignores its default of enable.idempotence.
topics: { t: { assignment: [[1, 2, 3]] } }
producers:
  p: { topic: t, config: { request.timeout.ms: 1000 } }
timeline:
  - { at: 1s, send: p, values: [a], gets: ok }
  - { drop: Produce response, to: p, count: 1 }
  - { send: p, values: [b] }
variants:
  v2-0: { kafka: 2.0 }
  v2-1: { kafka: 2.1 }
  v3-0-0: { kafka: 3.0.0 }
  v3-0: { kafka: 3.0 }
  idempotent-0-11: { kafka: 0.11.0.3, producers.p.config.enable.idempotence: true }
  six-in-flight: { kafka: 3.9, producers.p.config.max.in.flight.requests.per.connection: 6 }
expect:
  - v2-0: [failed(p) == 1, retries(p) == 0]
  - v2-1: duplicated(p) == 1
  - v3-0-0: duplicated(p) == 1
  - six-in-flight: duplicated(p) == 1
  - v3-0: ["values(t-0) == [a, b]", failed(p) == 0]
  - idempotent-0-11: ["values(t-0) == [a, b]", failed(p) == 0]
