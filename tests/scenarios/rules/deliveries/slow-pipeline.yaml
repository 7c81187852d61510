name: a slowdown of a pipeline applies to two of its ten records
start: warm
duration: 30s
topics: { t: {}, out: {} }
producers: { p: { topic: t, rate: 10/s, burst: 10, count: 10, start: 1s } }
pipelines: { pipe: { from: [t], to: out, delivery: at_least_once, process: 1s } }
timeline:
  - { at: 2.5s, slow: pipe, process: 3s, for: 5s }
expect:
  - time_to_processed(pipe-group, max) between 14s and 14.1s
