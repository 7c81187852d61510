name: the pause of an isolated member does not depend on the state of the leader at its end
start: warm
duration: 40s
topics: { t: {} }
producers: { p: { topic: t, rate: 40/s } }
consumers: { g: { topics: [t] } }
timeline:
  - { at: 10s, isolate: g/1, for: 20s }
  - { at: 29s, crash: leader of t-0, for: 5s }
expect:
  - rebalance_pause(g) between 19.9s and 20s before 30s
