name: a producer and a group start somewhen
duration: 30s
topics: { t: { preload: { records: 10, spacing: 1s } } }
producers: { p: { topic: t, rate: 100/s, start: 5s..10s } }
consumers: { g: { topics: [t], start: 12s..14s, config: { auto.offset.reset: earliest } } }
expect:
  - first(sent(p)) between 5s and 10s
  - first(delivered(g)) between 12s and 20s
