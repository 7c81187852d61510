name: an application that chooses partitions in turn asks which there are
duration: 120s
topics: { t: { partitions: 2 } }
producers:
  p: { topic: t, rate: 100/s, partition: round_robin, config: { metadata.max.age.ms: 2000 } }
timeline:
  - { id: growth, at: 20s, add_partitions: t, to: 4 }
expect:
  - sent(p, t-3) between 2440 and 2510
  - sent(p, t-0) between 3500 and 3570
