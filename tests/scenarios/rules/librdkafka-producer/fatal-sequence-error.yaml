# L-19.
name: a leader that has lost acknowledged records ends an idempotent producer
duration: 60s
topics: { t: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } } }
producers: { p: { topic: t, rate: 100/s, config: { enable.idempotence: true } } }
timeline:
  - { at: 5s, shutdown: broker 2 }
  - { at: 10s, crash: broker 1 }
  - { at: 11s, start: broker 2 }
variants:
  java: {}
  librdkafka: { producers.p.client: librdkafka }
expect:
  - java: failed(p) == 0
  - librdkafka: ["errors(p, OUT_OF_ORDER_SEQUENCE_NUMBER) > 0", "exceptions(p, _FATAL) > 1000"]
