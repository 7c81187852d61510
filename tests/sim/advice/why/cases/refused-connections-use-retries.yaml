# fix: producers.app.config.retries=200 | sometimes | at most 0
name: Refused connections use up the retries in a failover
start: warm
duration: 20s
topics: { events: {} }
producers: { app: { topic: events, rate: 20/s, on.refused: use_retry, config: { acks: 1, retries: 3 } } }
timeline:
  - { at: 2s, crash: leader of events-0 }
