# L-14.
name: a leader that does not respond is left after socket.timeout.ms
duration: 90s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, client: librdkafka, rate: 100/s } }
timeline:
  - { at: 5s, power_loss: broker 1 }
variants:
  default: {}
  idempotent: { producers.p.config.enable.idempotence: true }
  shorter: { producers.p.config.socket.timeout.ms: 15000 }
expect:
  - acked(p) == 9000
  - default: gap(p) between 60s and 62s
  - idempotent: [gap(p) between 60s and 62s, duplicated(p) == 0, reordered(p) == 0]
  - shorter: gap(p) between 15s and 17s
