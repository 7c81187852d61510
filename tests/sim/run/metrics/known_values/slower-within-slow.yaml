name: a consumer is slow, within it slower, and what follows
duration: 80s
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s } }
consumers:
  s: { topics: [t], process: 1ms, config: { auto.offset.reset: earliest, max.poll.records: 1 } }
timeline:
  - { at: 15s, slow: s, process: 100ms, for: 40s }
  - { at: 20s, slow: s, process: 1s, for: 5s }
  - { id: n1, at: 30s, note: n }
  - { id: n2, at: 50s, note: n }
expect:
  - processed(s) between 195 and 202 from n1 to n2
