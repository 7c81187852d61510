name: Each instance that a repeated join adds has a producer
duration: 20s
topics: { in-topic: { partitions: 4 }, out-topic: {} }
producers: { p: { topic: in-topic, rate: 20/s, count: 300, partition: round_robin } }
pipelines: { copy: { from: in-topic, to: out-topic, group: g, config: { auto.offset.reset: earliest } } }
timeline: [{ every: 2s from 1s until 5s, join: g }]
expect:
  - processed(g) >= 300
