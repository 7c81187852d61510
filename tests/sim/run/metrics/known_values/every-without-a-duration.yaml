name: a crash again and again, and nobody says until when
topics: { t: {} }
producers: { p: { topic: t, rate: 10/s } }
timeline: [{ id: k, every: 20s, crash: leader of t-0, for: 5s }]
expect:
  - elections(t-0) > 1
  - sent(p) between 600 and 900
