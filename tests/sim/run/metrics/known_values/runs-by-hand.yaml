name: runs by hand
duration: 10s
topics: { t: { partitions: 3 } }
producers:
  one: { topic: t, rate: 100/s, partition: 1 }
  turn: { topic: t, rate: 100/s, partition: round_robin }
  two: { topic: t, instances: 2, rate: 10/s, partition: 2 }
  hand: { topic: t }
timeline:
  - { at: 1s, send: hand, records: 3, partition: 0 }
  - { at: 2s, send: hand, records: 5, partition: 1 }
  - { at: 3s, send: hand, records: 5, partition: 2 }
expect:
  - runs(one, max) == 1000
  - runs(one, min) == 1000
  - runs(turn, max) == 1
  - runs(two, mean) == 100
  - runs(two/1, p50) == 100
  - runs(hand, min) == 3
  - runs(hand, mode) == 5
  - runs(hand, mean) between 4.33 and 4.34
