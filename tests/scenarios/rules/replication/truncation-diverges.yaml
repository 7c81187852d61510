name: truncation to the high watermark lets replicas diverge, and later rules do not
# R2.33 to R2.35. Broker 2 commits b and c alone. Broker 3 wins an unclean election and reuses their offsets.
cluster: { config: { replica.lag.time.max.ms: 2000 } }
topics: { t: { assignment: [[2, 3]], config: { unclean.leader.election.enable: true } } }
producers: { p: { topic: t, config: { acks: all, retries: 1000 } } }
timeline:
  - { at: 1s, send: p, values: [a], gets: ok }
  - { id: behind, hold: Fetch response, from: broker 2, to: broker 3 }
  - { send: p, values: [b, c], gets: ok }
  - { wait: 6s }
  - { crash: broker 2 }
  - wait: leader(t-0) == 3
  - { send: p, values: [x, y, z], gets: ok }
  - { start: broker 2 }
  - wait: isr(t-0) == [2, 3]
variants:
  high-watermark: { kafka: "0.10" }
  one-round: { kafka: "0.11" }
  rounds: { kafka: "2.4" }
  newest: {}
expect:
  - lost(p) == 2
  - high-watermark: [diverged(t-0) == 2, "values(t-0 on broker 2) == [a, b, c, z]"]
  - one-round: [diverged() == 0, identical(t-0)]
  - rounds: [diverged() == 0, identical(t-0)]
  - newest: [diverged() == 0, identical(t-0)]
