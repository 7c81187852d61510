name: what was due while the process stood still
duration: 20s
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 1000/s }, poisson: { topic: t, rate: poisson(100/s) } }
timeline: [{ at: 10s, freeze: [p, poisson] }]
expect:
  - sent(p) == 10000
  - not_taken(p) == 10000
  - overdue(p) between 9990ms and 10s
  - not_taken(poisson) between 850 and 1150
