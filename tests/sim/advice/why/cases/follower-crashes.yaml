# seeds: 2
# fix: cluster.config.broker.session.timeout.ms=3000 | saves | at most 4
name: A follower crashes
start: warm
duration: 25s
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  p: { topic: t, rate: 20/s }
timeline:
  - { at: 5s, crash: broker 3, for: 15s }
