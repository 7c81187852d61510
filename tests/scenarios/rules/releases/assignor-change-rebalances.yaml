name: from 4.4, a static member that restarts with another assignor starts a rebalance
duration: 25s
settle: 0s
topics: { t: { partitions: 2 } }
consumers:
  g: { topics: [t], start: 0s, static: true, config: { group.protocol: consumer } }
timeline:
  - { at: 10s, restart: g/1, config: { group.remote.assignor: range } }
variants:
  old: { kafka: "4.3" }
  new: { kafka: "4.4" }
expect:
  - old: group_epoch(g) == 2 at 20s
  - new: group_epoch(g) == 3 at 20s
