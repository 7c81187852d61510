# L-20 and P-39. On a real cluster, librdkafka reported 8 of 8 records as delivered, and the log had 7.
name: the first batch of an idempotent producer is rejected, and the next one is accepted
duration: 140s
topics:
  t: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } }
  other: { assignment: [[1]] }
producers: { p: { topic: t, config: { enable.idempotence: true } } }
timeline:
  - { at: 1s, shutdown: broker 2 }
  - { at: 4s, send: p, topic: other, records: 1 }
  - { at: 6s, hold: Produce response, to: p, for: 1s }
  - { at: 6.1s, send: p, values: [a], wait: false }
  - { at: 6.2s, alter_config: t, set: { min.insync.replicas: 1 } }
  - { at: 6.5s, send: p, values: [b, c, d, e, f, g, h], wait: false }
variants:
  java: {}
  librdkafka: { producers.p.client: librdkafka }
expect:
  - values(t-0) == [b, c, d, e, f, g, h]
  - java: [lost(p) == 0, "exceptions(p, TimeoutException) == 1"]
  - librdkafka: [lost(p) == 1, failed(p) == 0]
