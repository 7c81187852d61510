name: the pause of a member that is reachable again does not include the outage of its broker
duration: 60s
start: warm
cluster: { brokers: 4 }
topics: { t: { assignment: [[4]] } }
producers: { p: { topic: t, rate: 40/s } }
consumers: { g: { topics: [t] } }
timeline:
  - { at: 10s, isolate: g/1, for: 3s }
  - { at: 12s, isolate: broker 4, for: 40s }
expect:
  - rebalances(g) == 0
  - rebalance_pause(g) < 9.5s  # the fault, at most as long for TCP's backoff, and one heartbeat interval
