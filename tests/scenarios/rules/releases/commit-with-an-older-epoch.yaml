name: before Kafka 4.3 a commit fails if the member has not yet learned its new epoch
# R5.52, KIP-1251. The second member raises the group epoch. The first member keeps its partition, and its heartbeat
# raises its epoch. The response to that heartbeat is delayed, so the commit has the previous epoch.
topics: { t: { partitions: 1, preload: { records: 10 } } }
consumers:
  g: { topics: [t], process: manual, commit: none, config: { group.protocol: consumer, auto.offset.reset: earliest } }
timeline:
  - { poll: g/1, timeout: 5s }
  - { at: 7s, join: g }
  - { poll: g/2, timeout: 1s }
  - { at: 9s, hold: ConsumerGroupHeartbeat response, to: g/1, for: 8s }
  - { at: 15s, commit: g/1 }
variants:
  older: { kafka: "4.2" }
  newer: { kafka: "4.3" }
expect:
  - older: ["exceptions(g/1, CommitFailedException) == 1", "committed(g, t-0) == none"]
  - newer: [exceptions(g/1) == 0, "committed(g, t-0) == 10"]
