name: a redelivery to an application reduces what it has missed
start: warm
duration: 30s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 20/s, partition: round_robin } }
consumers:
  a: { topics: [t], group: g, commit: none, config: { auto.offset.reset: earliest } }
  b: { topics: [t], group: g, commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 10s, expect: [missed(a) between 99 and 100, missed(b) between 99 and 100] }
  - { leave: b }
expect:
  - missed(a) == 0
  - missed(b) between 499 and 501
  - delivered(b) between 99 and 101
