name: A client with its own start time starts cold in a warm run
start: warm
duration: 12s
topics: { t: { partitions: 2 } }
producers:
  p: { topic: t, rate: 10/s }
  later: { topic: t, rate: 10/s, start: 2s }
consumers:
  working: { topics: [t] }
  joining: { topics: [t], start: 0s, config: { auto.offset.reset: earliest } }
expect:
  - members(working) == 1 at 0s
  - members(joining) == none at 0s
  - sent(later) == 0 at 1999ms
  - delivered(working) > 0 at 1s
  - delivered(joining) == 0 at 3s   # group.initial.rebalance.delay.ms
  - delivered(joining) == 220
  - delivered(working) == 220
