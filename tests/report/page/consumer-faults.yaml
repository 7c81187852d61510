# Each variant has a time at which a member and its coordinator disagree.
name: faults of consumers
start: warm
duration: 24s
topics: { t: { partitions: 3 } }
producers: { p: { topic: t, rate: 30/s, key: uniform(20) } }
consumers:
  g: { topics: [t], members: 3, config: { max.poll.interval.ms: 5000 } }
timeline:
  - { at: 2s, crash: g/1 }
  - { at: 4s, freeze: g/2, for: 14s }
  - { at: 6s, slow: g/3, process: 7s, for: 1s }
  - { at: 20s, shutdown: coordinator of g }
variants:
  eager: { consumers.g.config.session.timeout.ms: 10000 }
  cooperative:
    consumers.g.config.session.timeout.ms: 10000
    consumers.g.config.partition.assignment.strategy: cooperative-sticky
  static: { consumers.g.config.session.timeout.ms: 10000, consumers.g.static: true }
  consumer: { consumers.g.config.group.protocol: consumer }
