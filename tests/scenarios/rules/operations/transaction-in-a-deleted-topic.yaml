name: A transaction commits without a marker for its deleted partition
duration: 20s
cluster: { config: { auto.create.topics.enable: false } }
topics: { gone: {}, kept: {} }
producers:
  p: { topics: [gone, kept], config: { transactional.id: p } }
consumers:
  g: { topics: [kept], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - { at: 2s, begin: p }
  - { send: p, topic: gone, records: 3 }
  - { send: p, topic: kept, records: 4 }
  - { delete_topic: gone }
  - { wait: 1s }
  - { commit: p, gets: ok }
expect:
  - delivered(g) == 4
  - removed(p) == 3
  - lost() == 0
