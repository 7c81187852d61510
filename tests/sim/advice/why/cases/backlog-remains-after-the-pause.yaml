# why: pause
# fix: consumers.g.config.max.poll.interval.ms=300000 | sometimes | at most 0
name: A slow member exceeds max.poll.interval.ms
start: warm
duration: 40s
topics:
  t: {}
producers:
  p: { topic: t, rate: 20/s }
consumers:
  g: { topics: [t], commit: sync, config: { max.poll.interval.ms: 8000 } }
timeline:
  - { at: 5s, slow: g, process: 150ms, for: 25s }
