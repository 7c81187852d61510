name: brokers and consumers work with intervals of 0
duration: 1s
cluster:
  config:
    replica.fetch.wait.max.ms: 0
    replica.high.watermark.checkpoint.interval.ms: 0
    broker.heartbeat.interval.ms: 0
    group.initial.rebalance.delay.ms: 0
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s } }
consumers: { g: { topics: [t], config: { heartbeat.interval.ms: 0, auto.offset.reset: earliest } } }
expect:
  - acked(p) > 0
  - delivered(g) == acked(p)
