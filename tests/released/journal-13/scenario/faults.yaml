name: A freeze and a crash of the leader under a real producer
settle: 20s
cluster:
  host: { start: 200ms }
  config: { broker.session.timeout.ms: 1000, broker.heartbeat.interval.ms: 300, offsets.topic.num.partitions: 1 }
topics: { events: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
outside: { app: {} }
timeline:
  - { at: 1s, freeze: leader of events-0, for: 1500ms }
  - { at: 4s, crash: leader of events-0, for: 1s }
expect:
  - lost(app) == 0
