name: each member of a group is judged with its own isolation level
start: warm
duration: 10s
topics: { t: { partitions: 2 } }
producers:
  p: { topic: t, config: { transactional.id: p, linger.ms: 0 } }
consumers:
  first: { topics: [t], group: g }
  second: { topics: [t], group: g, config: { isolation.level: read_committed } }
  h: { topics: [t], members: { 1: { config: { isolation.level: read_committed } }, 2: {} } }
timeline:
  - { at: 1s, begin: p }
  - { send: p, partition: 0, records: 3 }
  - { send: p, partition: 1, records: 5 }
  - { abort: p }
expect:
  - skipped(g) == 0
  - aborted_reads(g) == 3
  - aborted_skipped(g) == 5
  - unread(g) == 0
  - skipped(h) == 0
  - aborted_reads(h) == 5
  - aborted_skipped(h) == 3
  - anomalies(aborted-read) == 0
