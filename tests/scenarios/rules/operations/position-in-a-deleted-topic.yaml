name: A consumer that keeps its position skips the first records of a new topic with the same name
duration: 40s
cluster: { brokers: 1 }
topics:
  t: {}
producers:
  p: { topic: t, rate: 10/s }
consumers:
  g: { assign: [t-0], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 10s, freeze: g, for: 20s }
  - { at: 11s, delete_topic: t }
expect:
  - skipped(g) between 95 and 105
  - redelivered(g) == 0
  - lost() == 0
