name: a producer that dies takes its buffer along
duration: 30s
topics: { t: {} }
producers: { p: { topic: t, rate: 1000/s, config: { linger.ms: 500 } } }
timeline: [{ at: 20s, crash: p }]
expect:
  - sent(p) == 20000
  - lost_unacked(p) > 0
  - lost_unacked(p) == 20000 - in_log(p)
  - lost_unacked(p) == indeterminate(p)
  - lost_unacked(p) == sent(p, t) - in_log(p, t)
  - failed(p) == 0
