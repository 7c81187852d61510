name: a group that is 100,000 records behind is translated with a distant offset sync
duration: 35s
topics: { orders: {} }
producers: { checkout: { topic: orders, rate: 10000/s, stop: 20s, config: { linger.ms: 20 } } }
consumers: { billing: { topics: [orders], commit: sync, config: { auto.offset.reset: earliest } } }
mirror: { config: { emit.checkpoints.interval.seconds: 25 } }
timeline:
  - { id: stop, at: 10s, shutdown: billing }
  - { at: 30s, fail_over: billing, offsets: translated }
variants:
  behind: {}
  caught-up: { timeline.stop.at: 22s }
expect:
  - behind: [redelivered(billing) between 1000 and 103242]
  - caught-up: [redelivered(billing) <= 100]
  - skipped(billing) == 0
