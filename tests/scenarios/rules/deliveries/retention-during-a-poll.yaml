name: a record keeps its send time although retention removes it during its processing
start: warm
duration: 20min
settle: 0s
topics: { t: { config: { internal.segment.bytes: 20000, retention.bytes: 20000 } } }
producers: { p: { topic: t, rate: 10/s, start: 1s } }
consumers: { g: { topics: [t], process: 19min } }
expect:
  - processed(g) == 1
  - time_to_processed(g, max) between 1140s and 1141s
