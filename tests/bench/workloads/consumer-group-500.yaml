# Half of consumer-group-1000.yaml.
name: a consumer group of 500 members on 5,000 partitions loses 5
duration: 90s
settle: 0s
topics: { t: { partitions: 5000, replication.factor: 1 } }
producers: { p: { topic: t, rate: 50/s, partition: round_robin, config: { linger.ms: 100 } } }
consumers:
  g: { topics: [t], members: 500, config: { group.protocol: consumer, auto.offset.reset: earliest } }
timeline:
  - { at: 20s, crash: [g/496, g/497, g/498, g/499, g/500] }
