name: group.consumer.max.size rejects a member, and an Empty consumer group can be deleted
cluster: { config: { group.consumer.max.size: 1 } }
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 10/s } }
consumers:
  g: { topics: [t], start: 0s, config: { group.protocol: consumer, auto.offset.reset: earliest } }
timeline:
  - { at: 5s, join: g }
  - { at: 7s, expect: ["members(g) == 1", "exceptions(g/2) == 1"] }
  - { at: 8s, shutdown: g/1 }
  - { at: 10s, delete_group: g }
  - { at: 12s, start: g/1 }
duration: 20s
expect:
  - group_epoch(g) == 2
  - redelivered(g) > 70
