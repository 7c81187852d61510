name: a member works through a long batch while others come and go
duration: 2min
topics: { t: { partitions: 2, preload: { records: 400 } } }
consumers:
  g: { topics: [t], members: 2, process: 100ms, config: { max.poll.records: 200, auto.offset.reset: earliest } }
timeline:
  - { at: 12s, leave: g/1 }
expect:
  - rebalance_pause(g) < 21s
  - processed(g) == 800
