name: from 4.4, a static member can restart in a full consumer group
duration: 25s
settle: 0s
cluster: { config: { group.consumer.max.size: 1 } }
topics: { t: { partitions: 2 } }
consumers:
  g: { topics: [t], start: 0s, static: true, config: { group.protocol: consumer } }
timeline:
  - { at: 10s, restart: g/1 }
variants:
  old: { kafka: "4.3" }
  new: { kafka: "4.4" }
expect:
  - old: exceptions(g/1, GroupMaxSizeReachedException) == 1
  - new: exceptions(g) == 0
  - new: count(assignment(g/1)) == 2 at 20s
