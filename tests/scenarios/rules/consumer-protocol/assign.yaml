name: a consumer with fixed partitions commits and resumes without joining the group
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s } }
consumers:
  g: { assign: [t-0], config: { group.protocol: consumer, auto.offset.reset: earliest } }
timeline:
  - { at: 8s, restart: g/1 }
duration: 20s
expect:
  - members(g) == 0
  - delivered(g) == acked(p)
  - redelivered(g) == 0
