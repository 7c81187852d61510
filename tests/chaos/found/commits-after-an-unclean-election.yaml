# The group goes back to older records, so the run must not have freed them.
name: An unclean election in __consumer_offsets loses commits
duration: 150s
topics:
  a: { assignment: [[3]] }
  b: { assignment: [[3]] }
  w-changelog: { assignment: [[3]], config: { cleanup.policy: compact } }
  __consumer_offsets: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true, min.insync.replicas: 1 } }
producers:
  p: { topic: a, rate: 20/s, key: sequence(10) }
pipelines:
  w: { from: [a], to: b, state.store: {}, consumer.config: { auto.offset.reset: earliest, session.timeout.ms: 10000 } }
timeline:
  - { at: 30s, crash: broker 2 }
  - { at: 100s, crash: broker 1 }
  - { at: 101s, start: broker 2 }
  - { at: 102s, crash: w, for: 20s }
