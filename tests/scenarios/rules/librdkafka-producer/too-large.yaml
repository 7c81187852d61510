# L-4 and L-10.
name: a batch that is too large for the topic is not split
duration: 5s
topics: { t: { config: { max.message.bytes: 5000 } } }
producers: { p: { topic: t, client: librdkafka, value.size: 1000B } }
timeline:
  - { at: 1s, send: p, records: 50 }
variants:
  default: {}
  small-batches: { producers.p.config.batch.size: 5000 }
  small-records: { producers.p.config.message.max.bytes: 1000 }
expect:
  - default: ["exceptions(p, MSG_SIZE_TOO_LARGE) == 50", batches(p) == 1]
  - small-batches: acked(p) == 50
  - small-records: ["exceptions(p, MSG_SIZE_TOO_LARGE) == 50", batches(p) == 0]
