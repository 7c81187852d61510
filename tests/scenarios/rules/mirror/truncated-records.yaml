# The second cluster has records that the first one has truncated, and also the records that took their offsets.
# A record is redelivered only if the group has received that record before.
name: A group fails over to a mirror that has truncated records
duration: 60s
cluster: { config: { replica.lag.time.max.ms: 2000 } }
topics:
  t: { assignment: [[2, 3]], config: { unclean.leader.election.enable: true, min.insync.replicas: 1 } }
producers:
  p: { topic: t, rate: 10/s, config: { acks: 1 } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
mirror: { topics: [t], groups: [g] }
timeline:
  - { at: 2s..16s, cut: broker 2, from: [broker 1, broker 3] }
  - { at: 15.05s, crash: broker 2 }
  - { at: 50s, fail_over: g, offsets: earliest }
variants:
  reads-before-the-truncation: {}
  starts-after-the-truncation: { consumers.g.start: 30s }
expect:
  - redelivered(g) > 0
  - reads-before-the-truncation: delivered(g) - redelivered(g) == sent(p)
  - starts-after-the-truncation: delivered(g) - redelivered(g) == sent(p) - lost(p)  # neither cluster has a lost record
  - processed_again(g) == redelivered(g)
