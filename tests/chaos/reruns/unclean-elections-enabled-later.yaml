# The topic allows unclean elections only after the loss. The power loss of a replica outside the ISR is no cause.
name: unclean elections are enabled later
kafka: "3.9"
duration: 60s
cluster: { disk: { writeback: 5min }, config: { replica.lag.time.max.ms: 2000 } }
topics:
  t: { assignment: [[1, 2]], config: { min.insync.replicas: 1 } }
producers:
  p: { topic: t, rate: 20/s, stop: 3s }
timeline:
  - { at: 2s, cut: broker 2, from: broker 1, for: 10s }
  - { at: 8s, power_loss: broker 1, for: 20s }
  - { at: 9s, power_loss: broker 2, for: 30s }
  - { at: 50s, alter_config: t, set: { unclean.leader.election.enable: true } }
