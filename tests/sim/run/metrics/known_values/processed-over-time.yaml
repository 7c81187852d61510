name: asked afterwards it is the same
duration: 20s
topics: { t: { preload: { records: 100, spacing: 1s } } }
consumers:
  g: { topics: [t], process: 20ms, config: { auto.offset.reset: earliest, max.poll.records: 50 } }
expect:
  - processed(g) == 100
  - time(processed(g) == 33) - time(processed(g) == 3) == 600ms
  - time(processed(g, t-0) == 33) == time(processed(g) == 33)
