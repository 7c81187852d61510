name: a producer that stood still reads its answers before it looks at the time
duration: 80s
topics:
  t: { partitions: 6 }
producers:
  p: { topic: t, rate: 400/s, partition: round_robin, config: { linger.ms: 0, acks: all, enable.idempotence: false, max.in.flight.requests.per.connection: 1 } }
timeline:
  - { at: 20.001s, freeze: p, for: 40s }
expect:
  - acked(p) == sent(p)
  - duplicated(p) == 0
