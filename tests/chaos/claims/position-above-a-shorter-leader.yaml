# The consumer moves back under broker 2, and repeats records when broker 1 leads again. No replica truncates its log.
name: Two unclean elections without a truncation
duration: 50s
settle: 0s
cluster: { config: { unclean.leader.election.enable: true } }
topics:
  b: { assignment: [[1, 2]] }
producers:
  p1: { topic: b, rate: 20/s, stop: 15s }
consumers:
  g1: { topics: [b], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 6s, shutdown: broker 2 }
  - { at: 16s, shutdown: broker 1 }
  - { at: 20s, start: broker 2 }
  - { at: 30s, shutdown: broker 2 }
  - { at: 36s, start: broker 1 }
