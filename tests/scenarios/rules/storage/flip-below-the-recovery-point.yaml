name: Log recovery does not scan flushed segments, and a consumer can seek past an invalid batch
settle: 0s
cluster: { brokers: 1 }
topics: { t: { assignment: [[1]], config: { internal.segment.bytes: 730 } } }
producers:
  w: { topic: t, key: sequence(5), key.size: 2B, value.size: 3B, config: { enable.idempotence: false, batch.size: 0 } }
consumers:
  r: { assign: [t-0], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: w, records: 25 }
  - wait: 61s                                      # the recovery point checkpoint
  - { crash: broker 1 }
  - { damage: broker 1, partition: t-0, flip: 5 }
  - { damage: broker 1, partition: t-0, flip: 23 }
  - { start: broker 1 }
  - wait: 20s
  - { poll: r, timeout: 5s, gets: ok }
  - { poll: r, timeout: 5s, gets: KafkaException }
  - expect: [delivered(r) == 5]
  - { seek: r, to: 6 }
  - { poll: r, timeout: 5s, gets: ok }
expect:
  - delivered(r) == 9
  - log_end(t-0) == 23
  - lost(w) == 3                                   # offset 5 is unreadable, and 23 and 24 are truncated
