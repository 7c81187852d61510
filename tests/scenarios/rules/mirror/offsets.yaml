name: each kind of offsets, when the mirror has started at offset 500 of the first cluster
duration: 30s
topics: { orders: { preload: { records: 500 } } }
producers: { checkout: { topic: orders, rate: 100/s } }
consumers: { billing: { topics: [orders], commit: sync, config: { auto.offset.reset: earliest } } }
mirror: { config: { emit.checkpoints.interval.seconds: 2, sync.group.offsets.interval.seconds: 2 } }
timeline:
  - { at: 0s, crash: mirror, for: 6s }
  - { at: 5s, delete_records: orders-0, before: 500 }
  - { at: 12s, shutdown: billing }
  - { id: switch, at: 22s, fail_over: billing }
variants:
  default: {}
  synced: { mirror.config.sync.group.offsets.enabled: true }
  translated: { timeline.switch.offsets: translated }
  same: { timeline.switch.offsets: same }
  earliest: { timeline.switch.offsets: earliest }
  latest: { timeline.switch.offsets: latest }
expect:
  - default: [redelivered(billing) between 1190 and 1210, skipped(billing) == 0]
  - synced: [redelivered(billing) <= 100, skipped(billing) == 0]
  - translated: [redelivered(billing) <= 100, skipped(billing) == 0]
  - same: [redelivered(billing) == 0, skipped(billing) == 500]
  - earliest: [redelivered(billing) between 1190 and 1210, skipped(billing) == 0]
  - latest: [redelivered(billing) == 0, skipped(billing) between 1280 and 1310]
  - lost() == 0
  - unread(billing) == 0
