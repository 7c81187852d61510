name: A classic consumer retries its automatic commit for a deleted topic, which delays the rebalance
duration: 40s
cluster: { brokers: 1, config: { auto.create.topics.enable: false } }
topics: { gone: {}, kept: {} }
producers:
  p: { topic: gone, rate: 10/s, count: 50 }
consumers:
  g: { topics: [gone, kept], config: { auto.offset.reset: earliest, max.poll.interval.ms: 20000 } }
timeline:
  - { id: deletion, at: 10s, delete_topic: gone }
variants:
  automatic: {}
  manual: { consumers.g.commit: none }
expect:
  - automatic: elapsed(deletion, rebalances(g) == 1) between 20s and 21s
  - manual: elapsed(deletion, rebalances(g) == 1) < 1s
