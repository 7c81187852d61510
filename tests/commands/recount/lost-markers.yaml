name: The log loses a commit marker and an abort marker, and the next markers have the opposite result
start: warm
duration: 50s
cluster: { config: { replica.lag.time.max.ms: 2000 } }
topics: { orders: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } } }
producers:   # broker 1 can reach the coordinators of both ids
  commits: { topic: orders, config: { transactional.id: tx } }
  aborts: { topic: orders, config: { transactional.id: tz } }
consumers:
  early: { topics: [orders], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
  late: { topics: [orders], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - { at: 500ms, sleep: late, for: 40s }
  - { at: 2s, begin: commits }
  - { send: commits, records: 5, gets: ok }
  - { begin: aborts }
  - { send: aborts, records: 3, gets: ok }
  - { at: 3s, cut: broker 1, from: broker 2, for: 20s }
  - { at: 10s, commit: commits, gets: ok }
  - { abort: aborts, gets: ok }
  - { at: 12s, begin: commits }
  - { send: commits, records: 1, gets: ok }
  - { at: 15s, crash: broker 1, for: 20s }
  - { at: 32s, abort: commits, gets: ok }
  - { begin: aborts }
  - { send: aborts, records: 1, gets: ok }
  - { commit: aborts, gets: ok }
