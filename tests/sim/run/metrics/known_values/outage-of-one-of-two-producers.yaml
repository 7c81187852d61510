name: one producer is cut off, the other one is served
duration: 60s
cluster: { racks: [a] }
topics: { t: {} }
producers:
  near: { topic: t, rate: 100/s }
  far: { topic: t, rate: 100/s }
timeline:
  - { at: 10s, isolate: far, for: 20s }
expect:
  - gap(far) > 19s
  - gap(near) < 1s
  - unavailable(t-0) < 1s
