name: records lie unread from the first one on
duration: 60s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s } }
consumers:
  g: { topics: [t], start: 20s, config: { auto.offset.reset: earliest } }
  tail: { topics: [t], start: 20s, config: { auto.offset.reset: latest } }
expect:
  - gap(g) between 20s and 27s
  - gap(tail) < 2s
