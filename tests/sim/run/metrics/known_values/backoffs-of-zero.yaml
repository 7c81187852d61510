name: time advances while followers and clients retry without a backoff
duration: 3s
cluster: { config: { replica.fetch.backoff.ms: 0 }, host: { start: 500ms } }
topics: { t: { partitions: 2 } }
producers:
  p: { topic: t, rate: 10/s }
  hasty: { topic: t, rate: 10/s, config: { metadata.recovery.rebootstrap.trigger.ms: 0, max.block.ms: 100 } }
timeline:
  - { at: 1s, restart: leader of t-0 }
expect:
  - acked(p) > 0
