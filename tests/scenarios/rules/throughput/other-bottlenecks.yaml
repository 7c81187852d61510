name: a codec, a degraded link and the window of librdkafka can be the bottleneck
# warning: real
duration: 3s
settle: 0s
cluster: { brokers: 1, config: { offsets.topic.replication.factor: 1 } }
topics: { t: {} }
producers: { p: { topic: t, rate: max, value.size: 10KB, payload: json, config: { batch.size: 100000 } } }
variants:
  gzip: { producers.p.config.compression.type: gzip }
  degraded: { timeline: [{ at: 0s, degrade: p, bandwidth: 100Mbit/s }] }
  librdkafka:
    producers.p.client: librdkafka
    producers.p.config.enable.idempotence: true
    cluster.network.clients: 5ms
expect:
  - gzip: bottleneck() == compression
  - degraded: bottleneck() == link
  - librdkafka: bottleneck() == requests_in_flight
