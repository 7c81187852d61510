name: records a second
duration: 60s
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s, start: 10s } }
consumers: { g: { topics: [t], config: { auto.offset.reset: earliest } } }
timeline:
  - { id: more, at: 30s, rate: p, to: 400/s, for: 20s }
expect:
  - throughput(p) between 215/s and 225/s              # 3,000 + 8,000 records in 50 s
  - throughput(p) between 98/s and 102/s before more
  - throughput(p) between 395/s and 405/s during more
  - throughput(g) between 395/s and 405/s during more
  - throughput(g) > 150/s
