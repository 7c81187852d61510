name: close() sends what lies in the buffer
duration: 30s
topics: { t: {} }
producers: { p: { topic: t, rate: 1000/s, config: { linger.ms: 500 } } }
timeline: [{ at: 20s, shutdown: p }]
expect:
  - sent(p) between 20000 and 20001
  - lost_unacked(p) == 0
  - indeterminate(p) == 0
  - not_taken(p) == 0
