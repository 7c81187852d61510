name: without a page cache, each fetch reads from the disk, and a power loss destroys nothing
duration: 30s
cluster: { brokers: 1, config: { offsets.topic.replication.factor: 1 } }
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s, config: { enable.idempotence: false } } }
consumers: { g: { assign: [t-0], commit: none, start: 0s, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 5s, power_loss: broker 1, for: 2s }
variants:
  cached: {}
  uncached: { cluster.host.page.cache: 0B }
expect:
  - cached: [lost() > 90, read_from_disk() == 0, read_from_cache() > 0]
  - uncached: [lost() == 0, read_from_disk() > 0, read_from_cache() == 0]
