# why: pause
# fix: consumers.g.config.session.timeout.ms=6000 | no_help | at most 7
name: A member freezes
start: warm
duration: 30s
topics:
  t: { partitions: 2 }
producers:
  p: { topic: t, rate: 20/s, partition: round_robin }
consumers:
  g: { topics: [t], members: 2, config: { session.timeout.ms: 10000 } }
timeline:
  - { at: 5s, freeze: g/1, for: 16s }
