# L-25.
name: a transactional pipeline survives crashes of a broker and of an instance
duration: 120s
topics: { in: { partitions: 4 }, out: { partitions: 4 } }
producers: { p: { topic: in, rate: 100/s, start: 10s } }
pipelines:
  etl: { from: [in], to: out, client: librdkafka, delivery: transactional, instances: 2 }
consumers: { g: { topics: [out], config: { isolation.level: read_committed, auto.offset.reset: earliest } } }
timeline:
  - { at: 20s, crash: broker 1, for: 15s }
  - { at: 50s, crash: etl/1, for: 5s }
expect:
  - delivered(g) == acked(p)
