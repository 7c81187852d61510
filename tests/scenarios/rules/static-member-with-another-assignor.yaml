name: the only member, static, comes back with another assignor
# supportsProtocols counts the old process: INCONSISTENT_GROUP_PROTOCOL until its session ends.
topics: { t: { partitions: 2 } }
consumers:
  g: { topics: [t], static: true, on.error: stop, config: { partition.assignment.strategy: range } }
timeline:
  - wait: state(g) == Stable
  - { wait: 1s }
  - { shutdown: g/1 }
  - { start: g/1, config: { partition.assignment.strategy: roundrobin } }
  - { wait: 5s }
expect:
  - exceptions(g/1, InconsistentGroupProtocolException) == 1
