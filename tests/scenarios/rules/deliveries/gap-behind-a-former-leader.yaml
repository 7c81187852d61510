name: no group waits for the records that a former leader accepts
start: warm
duration: 34s
settle: 0s
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s, config: { acks: 1 } } }
consumers: { g: { topics: [t] } }
timeline: [{ at: 5s, isolate: leader of t-0, except: clients }]
expect:
  - partition_gap(g) between 6s and 11s  # until the election
