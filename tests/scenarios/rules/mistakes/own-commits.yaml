name: the committed offset follows the record that a worker finished last
start: warm
duration: 10s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, count: 20 } }
consumers:
  g:
    topics: [t]
    process: 10ms
    slow.records: { offsets: { t-0: 4 }, process: 5s }
    workers: { threads: 2, order: none }
    commit: sync.record
variants:
  own: {}
  first-unfinished: { consumers.g.commit: sync }
expect:
  - own: ["committed(g, t-0) == 20 at 4s", "committed(g, t-0) == 5"]
  - first-unfinished: ["committed(g, t-0) == 4 at 4s", "committed(g, t-0) == 20"]
  - processed(g) == 20
