# why: outage
# fix: producers.app.config.request.timeout.ms=10000 | sometimes | at most 11
name: The leader is isolated
start: warm
duration: 50s
topics: { t: {} }
producers: { app: { topic: t, rate: 20/s, partition: round_robin } }
consumers: { g: { topics: [t] } }
timeline:
  - { at: 5s, isolate: leader of t-0, for: 40s }
