name: commitSync() of a consumer with assign(), a group.id and enable.auto.commit=false
# throwIfGroupIdNotDefined looks at group.id alone.
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, config: { linger.ms: 0 } } }
consumers:
  other: { topics: [t] }
  g: { assign: [t-0], process: manual, config: { enable.auto.commit: false, auto.offset.reset: earliest } }
timeline:
  - { send: p, values: [a, b, c] }
  - { poll: g/1, gets: ok }
  - { commit: g/1, gets: ok }
expect:
  - committed(g, t-0) == 3
