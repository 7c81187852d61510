# why: pause
# fix: consumers.g.config.max.poll.interval.ms=1800000 | no_help | at most 0
name: One member stops polling
start: warm
duration: 45s
topics: { t: { partitions: 2 } }
producers: { app: { topic: t, rate: 20/s, partition: round_robin } }
consumers: { g: { topics: [t], members: 2, config: { max.poll.interval.ms: 15000 } } }
timeline:
  - { at: 8s, sleep: g/2, for: 25s }
