# fix: timeline.deploy.between=0s | sometimes | at most 0
name: A rolling change of the assignor
duration: 40s
topics: { t: { partitions: 4 } }
producers: { p: { topic: t, rate: 10/s } }
consumers: { g: { topics: [t], members: 2, client: librdkafka, config: { auto.offset.reset: earliest } } }
timeline:
  - { id: deploy, at: 15s, restart: g, one_by_one: true, between: 10s,
      config: { partition.assignment.strategy: cooperative-sticky } }
