name: appends that saturate a slow disk for 5 s of 20 s keep it busy for a quarter of the run
start: warm
duration: 20s
settle: 0s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 100/s, value.size: 10KB } }
timeline: [{ at: 5s, slow_disk: broker 1, by: 2000x, for: 5s }]
expect:
  - disk_busy(broker 1) between 24% and 25.1%
  - disk_busy(broker 2) < 1%
