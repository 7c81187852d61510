name: the first record of a loop shares its batch with an earlier record
duration: 4s
topics: { t: {} }
producers:
  p: { topic: t, rate: 1/s, phase: 0s, config: { linger.ms: 200 } }
timeline:
  - { at: 1.1s, rate: p, to: await(1) }
expect:
  - sent(p) between 9 and 10 from 2s to 4s  # each record takes linger.ms and one round trip
