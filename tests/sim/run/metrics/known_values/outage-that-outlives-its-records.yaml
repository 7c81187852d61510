name: records expire long before the broker is back
duration: 131s
settle: 0s
cluster: { brokers: 1 }
topics: { t: {} }
producers: { p: { topic: t, rate: 100/s } }
timeline:
  - { at: 10s, crash: broker 1 }
expect:
  - gap(p) between 120.9s and 121.1s
  - gap(p, t-0) between 120.9s and 121.1s
  - unavailable(t-0) between 120.9s and 121.1s
