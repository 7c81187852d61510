name: unsubscribe() revokes the partitions and leaves the group, except in a static member
# C-59, C-69: a static member sends epoch -2, so the coordinator keeps its partitions for it.
topics: { t: { partitions: 2 } }
consumers:
  g: { topics: [t], members: 2, config: { group.protocol: consumer } }
timeline:
  - { id: away, at: 20s, unsubscribe: g/2 }
  - { at: 21s, expect: ["count(assignment(g/2)) == 0", "member_epoch(g/2) == none"] }
  - { at: 30s, subscribe: g/2 }
duration: 45s
variants:
  dynamic: {}
  static: { consumers.g.static: true }
expect:
  - dynamic: group_epoch(g) == 5
  - dynamic: elapsed(away, count(assignment(g/1)) == 2) < 5.2s
  - static: group_epoch(g) == 3
  - static: callbacks(g/1, assigned) unchanged after away
  - count(assignment(g/2)) == 1
  - callbacks(g/2, lost) == 0
