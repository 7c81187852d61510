name: The pause of an isolated member starts with the isolation, whatever ends its membership
start: warm
duration: 40s
settle: 0s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 40/s, partition: round_robin } }
consumers:
  killed: { topics: [t] }
  closed: { topics: [t] }
  paused: { topics: [t] }
timeline:
  - { at: 9s, pause: paused }
  - { at: 10s, isolate: killed }
  - { at: 10s, isolate: closed }
  - { at: 10s, isolate: paused, for: 5s }
  - { at: 13s, crash: killed }
  - { at: 20s, shutdown: closed }
expect:
  - rebalance_pause(killed) between 29.9s and 30s
  - rebalance_pause(closed) between 29.9s and 30s
  - rebalance_pause(paused) == 0s
