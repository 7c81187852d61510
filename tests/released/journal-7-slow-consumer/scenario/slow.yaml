name: a member is slow and frozen within one large poll
duration: 8s
cluster: { config: { group.initial.rebalance.delay.ms: 0, offsets.topic.num.partitions: 1 } }
topics: { t: {}, u: {} }
producers: { shop: { topic: u, rate: 100/s } }
consumers:
  # The first poll returns about 300 records, which take 1.5 s.
  billing: { topics: [u], start: 3s, process: 5ms, commit: sync, config: { auto.offset.reset: earliest } }
outside: { app: {} }
timeline:
  - { at: 3.2s, freeze: billing/1, for: 400ms }
  - { at: 3.8s, slow: billing/1, process: 20ms, for: 500ms }
show:
  - end_to_end(billing, p50)
  - end_to_end(billing, max)
