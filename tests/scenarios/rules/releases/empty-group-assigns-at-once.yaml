name: from 4.4, the assignment interval does not apply to a group that became empty
duration: 25s
settle: 0s
cluster: { config: { group.consumer.assignment.interval.ms: 15000 } }
topics: { t: { partitions: 2 } }
consumers:
  g: { topics: [t], start: 0s, config: { group.protocol: consumer } }
timeline:
  - { at: 6s, restart: g/1 }
variants:
  old: { kafka: "4.3" }
  new: { kafka: "4.4" }
expect:
  - old: count(assignment(g/1)) == 0 at 14s
  - new: count(assignment(g/1)) == 2 at 14s
