name: a run does not end between the two rounds of a cooperative rebalance
duration: 20s
topics: { t: { partitions: 4 } }
producers: { p: { topic: t, rate: 40/s, partition: round_robin } }
consumers:
  g:
    topics: [t]
    members: 2
    commit: sync
    config: { auto.offset.reset: earliest, partition.assignment.strategy: cooperative-sticky }
timeline:
  - { at: 16s..19s, join: g }
expect:
  - unread(g) == 0
