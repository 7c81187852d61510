name: a buffer of two partitions dies with its producer
duration: 30s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 100/s, phase: 0s, partition: round_robin, config: { linger.ms: 60000, batch.size: 1000000 } } }
timeline: [{ id: mid, at: 5s, note: x }, { at: 10.005s, crash: p }]
expect:
  - sent(p) == 1001
  - acked(p) == 0
  - lost_unacked(p) == 1001
  - lost_unacked(p, t-0) == 501
  - lost_unacked(p, t-1) == 500
  - failed(p) == 0
  - indeterminate(p) == 1001
  - runs(p, max) == 1
  - runs(p, mean) == 1
  - gap(p) between 10s and 10.1s
  - unavailable(t-0) between 10s and 10.1s
  - gap(p) between 5s and 5.1s after mid
