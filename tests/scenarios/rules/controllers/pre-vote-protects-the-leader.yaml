# KIP-996 (4.0): an isolated voter keeps its epoch. Before, it raised the epoch and forced an election when it returned.
name: a standby that returns from a network partition causes an election only without pre-vote
duration: 30s
cluster: { controllers: 3 }
topics: { t: {} }
timeline:
  - { at: 2s, isolate: controller 102, for: 10s }
variants:
  with-pre-vote: { kafka: "4.0" }
  without-pre-vote: { kafka: "3.9" }
expect:
  - with-pre-vote: [controller_changes() == 0, controller_epoch() == 1]
  - without-pre-vote: [controller_changes() >= 1, controller_epoch() > 2]
