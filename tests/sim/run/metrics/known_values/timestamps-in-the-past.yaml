name: records an hour old
duration: 20s
topics: { t: { partitions: 1 }, u: {} }
producers:
  past: { topic: t, rate: 10/s, timestamps: -1h }
  now: { topic: u, rate: 10/s }
expect:
  - offset_at(t-0, 1s) == none
  - offset_at(u-0, 1s) == 10
