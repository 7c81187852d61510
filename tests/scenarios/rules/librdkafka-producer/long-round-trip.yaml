# L-6, L-9 and L-18. A real cluster gave a median of 212 ms in 1,545 requests, and 336 ms in 46 with idempotence.
# warning: real
name: 1000 records of 1 kB a second with a round trip of 200 ms
duration: 15s
cluster: { network: { clients: 100ms } }
topics: { t: { assignment: [[1]] } }
producers: { p: { topic: t, rate: 1000/s, value.size: 1000B, start: 5s } }
variants:
  java: {}
  librdkafka: { producers.p.client: librdkafka }
  idempotent: { producers.p.client: librdkafka, producers.p.config.enable.idempotence: true }
expect:
  - java: throughput(p) between 300/s and 420/s
  - librdkafka: ["latency(p, p50) between 200ms and 215ms", batches(p) between 1300 and 1800]
  - idempotent: ["latency(p, p50) between 290ms and 360ms", batches(p) between 38 and 50]
