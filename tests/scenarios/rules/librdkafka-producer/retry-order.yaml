# L-13. On a real cluster, the rejected record was written two or three places late, also with max.in.flight=1.
name: one rejected request, a record every 20 ms and a round trip of 100 ms
duration: 20s
cluster: { config: { controller.quorum.append.linger.ms: 0 } }
topics: { t: { assignment: [[1, 2]] } }
producers: { p: { topic: t, rate: 50/s, start: 12s, stop: 18s } }
timeline:
  - { at: 0s, degrade: p, latency: 50ms }
  - { at: 1s, shutdown: broker 2 }
  - { at: 15s, alter_config: t, set: { min.insync.replicas: 2 } }
  - { when: "errors(p) > 0", alter_config: t, set: { min.insync.replicas: 1 } }
variants:
  java: {}
  java-one-in-flight:
    producers.p.config: { enable.idempotence: false, max.in.flight.requests.per.connection: 1 }
  librdkafka: { producers.p.client: librdkafka }
  librdkafka-one-in-flight: { producers.p.client: librdkafka, producers.p.config.max.in.flight: 1 }
  librdkafka-idempotent: { producers.p.client: librdkafka, producers.p.config.enable.idempotence: true }
expect:
  - errors(p, NOT_ENOUGH_REPLICAS) > 0
  - acked(p) == sent(p)
  - lost(p) == 0
  - duplicated(p) == 0
  - java: reordered(p) == 0
  - java-one-in-flight: reordered(p) == 0
  - librdkafka: reordered(p) > 0
  - librdkafka-one-in-flight: reordered(p) > 0
  - librdkafka-idempotent: reordered(p) == 0
