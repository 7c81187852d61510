name: From Kafka 3.0 on, a broker cannot give out its first producer id while ZooKeeper is down (R4.1)
duration: 40s
cluster: { zookeeper: 3 }
topics: { t: {} }
producers: { p: { topic: t, rate: 5/s, start: 5s, config: { acks: all, enable.idempotence: true } } }
timeline:
  - { at: 1s, crash: zookeeper, for: 20s }
variants:
  block-from-the-start: { kafka: "2.8" }
  block-on-demand: { kafka: "3.9" }
expect:
  - block-from-the-start: acked(p) > 70 at 20s
  - block-on-demand: acked(p) == 0 at 20s
  - failed(p) == 0
