# fix: producers.p.config.acks=all | sometimes | at most 0
name: a fault long after the largest finding adds to the explained count
duration: 60s
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, rate: 20/s, config: { acks: 0 } } }
timeline:
  - { at: 5s, isolate: broker 1, for: 15s }
  - { at: 50s, power_loss: leader of t-0, for: 3s }
