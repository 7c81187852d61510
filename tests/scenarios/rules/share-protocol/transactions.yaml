name: a share group skips transaction markers, and with read_committed also aborted records
topics: { t: { partitions: 1 } }
producers: { x: { topic: t, config: { transactional.id: x } } }
consumers:
  uncommitted: { topics: [t], share: true, config: { share.auto.offset.reset: earliest } }
  committed: { topics: [t], share: true, config: { share.auto.offset.reset: earliest, share.isolation.level: read_committed } }
timeline:
  - { send: x, values: [a, b], transaction: commit }
  - { send: x, values: [c], transaction: abort }
  - { wait: 8s }
  - { send: x, values: [d], transaction: abort }
  - { send: x, values: [e], transaction: commit }
  - { wait: 5s }
expect:
  - read(uncommitted) == [a, b, c, d, e]
  - read(committed) == [a, b, e]
  - start_offset(uncommitted, t-0) == 9
  - start_offset(committed, t-0) == 9
