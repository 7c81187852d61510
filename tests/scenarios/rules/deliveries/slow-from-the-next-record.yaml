name: the start and the end of a slowdown apply from the next record
# One poll() returns 10 records of 1 s each at about 1 s. The second one is in progress when the slowdown begins.
start: warm
duration: 60s
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s, burst: 10, count: 10, start: 1s } }
consumers: { g: { topics: [t], process: 1s } }
timeline:
  - { id: slow, at: 2.5s, slow: g, process: 3s, for: 5s }
variants:
  plain: {}
  random-times: { consumers.g.process: "uniform(1s, 1.001s)" }
  commit-each: { consumers.g.commit: sync.record }
  worker: { consumers.g.workers: 1 }
  share: { consumers.g.share: true }
  per-poll: { timeline.slow.per: poll }
  before-the-first: { consumers.g.process.poll: 2s }
  before-the-first-tracked: { consumers.g: { process.poll: 2s, deduplicate: id } }
expect:
  - first_delivery(g, max) < 100ms
  - plain: time_to_processed(g, max) between 14s and 14.1s
  - random-times: time_to_processed(g, max) between 14s and 14.1s
  - commit-each: time_to_processed(g, max) between 14s and 14.1s
  - worker: time_to_processed(g, max) between 14s and 14.1s
  - share: time_to_processed(g, max) between 14s and 14.1s
  - per-poll: time_to_processed(g, max) between 10s and 10.1s
  - before-the-first: time_to_processed(g, max) between 16s and 16.1s
  - before-the-first-tracked: time_to_processed(g, max) between 16s and 16.1s
