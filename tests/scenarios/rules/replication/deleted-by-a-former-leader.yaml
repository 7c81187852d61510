name: records that the new leader never had are lost, although retention deletes them on the isolated former leader
start: warm
duration: 70s
cluster: { config: { log.retention.check.interval.ms: 1000 } }
topics:
  t:
    assignment: [[1, 2]]
    config: { retention.ms: 40000, min.insync.replicas: 1, unclean.leader.election.enable: true }
producers: { p: { topic: t, config: { linger.ms: 0 } } }
timeline:
  - { at: 1s, send: p, records: 3 }
  - { at: 2s, crash: broker 2, for: 15s }
  - { at: 14s, send: p, records: 5 }
  - { at: 15s, isolate: broker 1 }
expect:
  - acked(p) == 8
  - lost(p) == 5
  - removed(p) == 3
