# The set-up of scenarios/lag/hot-key.yaml as it was recorded, with a cold start and linger.ms=100.
name: A hot key is limited to the speed of one consumer, however many consumers there are
duration: 60s
settle: 0s
topics:
  t: { partitions: 4 }
producers:
  p: { topic: t, rate: 1000/s, start: 8s, key: "hot(40%, 1000)", config: { linger.ms: 100 } }
consumers:
  g: { topics: [t], members: 4, process: 2.5ms, config: { auto.offset.reset: earliest, max.poll.records: 100 } }
variants:
  keyed: {}
  eight-members: { consumers.g.members: 8 }
  no-key: { producers.p.key: none }
expect:
  - keyed: position_lag(g) between 6500 and 9000           # grows by about 150/s
  - eight-members: position_lag(g) between 6500 and 9000   # four members have no partition
  - no-key: position_lag(g) < 1000                          # less than one second of traffic
  - skipped(g) == 0
  - keyed: ["partition_share(p, t-1) between 52 and 57", "position_lag(g, t-1) > 6500"]
