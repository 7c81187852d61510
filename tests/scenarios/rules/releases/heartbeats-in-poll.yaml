name: before KIP-62 slow processing ends the session
# C-41. One record takes 12 s, and the session timeout is 8 s.
duration: 30s
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, rate: 1/s, count: 1, start: 10s }
consumers:
  g: { topics: [t], process: 12s, config: { session.timeout.ms: 8000, heartbeat.interval.ms: 1000 } }
timeline:
  - { id: idle, at: 9.9s, expect: "generation(g) == 1" }
variants:
  older: { kafka: 0.10.0 }
  newer: { kafka: 0.10.1 }
expect:
  - older: elapsed(idle, members(g) == 0) between 7s and 8.2s
  - newer: [rebalances(g) == 0, processed(g) == 1]
