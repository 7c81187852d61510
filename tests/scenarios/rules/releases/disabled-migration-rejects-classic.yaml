name: from 4.4, a consumer group rejects a classic member if migration is disabled
duration: 25s
settle: 0s
cluster: { config: { group.consumer.migration.policy: disabled } }
topics: { t: { partitions: 2 } }
consumers:
  g: { topics: [t], start: 0s, config: { group.protocol: consumer } }
timeline:
  - { at: 10s, join: g, config: { group.protocol: classic } }
variants:
  old: { kafka: "4.3" }
  new: { kafka: "4.4" }
expect:
  - old: members(g) == 2 at 20s
  - new: members(g) == 1 at 20s
  - new: exceptions(g, InconsistentGroupProtocolException) == 1
