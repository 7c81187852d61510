name: a static member comes back to a full group
# acceptJoiningMember asks for the member id, and a new process has none: GROUP_MAX_SIZE_REACHED, though its place is free.
cluster: { config: { group.max.size: 2 } }
topics: { t: { partitions: 2 } }
consumers:
  g: { topics: [t], members: 2, static: true }
timeline:
  - wait: state(g) == Stable
  - { wait: 4s }
  - { restart: g/2 }
  - { wait: 5s }
expect:
  - exceptions(g/2, GroupMaxSizeReachedException) == 1
  - members(g) == 2
  - not alive(g/2)
