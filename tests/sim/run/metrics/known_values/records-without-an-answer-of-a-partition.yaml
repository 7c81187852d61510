name: one partition of three loses its only broker and the run ends in it
duration: 60s
settle: 0s
topics: { t: { assignment: [[1], [2], [3]] } }
producers: { p: { topic: t, rate: 30/s, partition: round_robin } }
timeline: [{ at: 20s, crash: broker 2 }]
expect:
  - failed(p) == 0
  - indeterminate(p) between 398 and 406
  - indeterminate(p, t-1) between 398 and 403
  - indeterminate(t-1) == indeterminate(p, t-1)
