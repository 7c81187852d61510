name: a reader beside a follower that falls out of the ISR
# findPreferredReadReplica asks the ISR; the reader itself keeps its preferred replica for metadata.max.age.ms, or until an error.
cluster: { racks: { a: [1], b: [2], c: [3] }, config: { replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector } }
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 50/s } }
consumers: { r: { assign: [t-0], rack: b, config: { client.rack: b, auto.offset.reset: earliest, metadata.max.age.ms: 20000 } } }
timeline:
  - { wait: 3s }
  - { expect: "reads_from(r/1, t-0) == 2" }
  - { crash: broker 2 }
  - { wait: 15s }
  - { expect: "reads_from(r/1, t-0) == 1" }
  - { start: broker 2 }
  - { wait: 12s }
duration: 35s
expect:
  - reads_from(r/1, t-0) == 2
