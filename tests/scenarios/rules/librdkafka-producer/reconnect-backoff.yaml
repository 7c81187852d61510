# L-16. On a real cluster, ten producers got their first acknowledgement 0.4 s to 10 s after the broker had started.
name: the only broker is down for 30 s
duration: 60s
cluster: { brokers: 1 }
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, instances: 10 } }
timeline:
  - { at: 5s, crash: broker 1, for: 30s }
variants:
  java: {}
  librdkafka: { producers.p.client: librdkafka }
expect:
  - failed(p) == 0
  - java: gap(p) < 36s
  - librdkafka: gap(p) between 36s and 45s
