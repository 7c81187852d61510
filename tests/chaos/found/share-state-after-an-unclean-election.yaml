# The group goes back to older records, so the run must not have freed them.
name: An unclean election in __share_group_state loses acknowledgements
duration: 200s
topics:
  a: { assignment: [[3]] }
  __consumer_offsets: { assignment: [[3]], config: { min.insync.replicas: 1 } }
  __share_group_state: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true, min.insync.replicas: 1 } }
producers:
  p: { topic: a, rate: 20/s }
consumers:
  g: { topics: [a], share: true, config: { share.auto.offset.reset: earliest } }
timeline:
  - { at: 30s, crash: broker 2 }
  - { at: 100s, crash: broker 1 }
  - { at: 100s, crash: broker 3, for: 30s }
  - { at: 101s, start: broker 2 }
