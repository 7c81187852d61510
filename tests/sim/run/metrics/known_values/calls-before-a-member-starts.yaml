name: calls on a member that has not started wait for it
duration: 40s
settle: 0s
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 20/s } }
consumers: { g: { topics: [t], start: 10s, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 1s, pause: g/1, gets: ok }
  - { at: 20s, unsubscribe: g/1, gets: ok }
expect:
  - delivered(g) > 100
  - members(g) == 0
