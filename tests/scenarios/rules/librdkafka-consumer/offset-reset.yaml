name: librdkafka delivers its queued records before it follows an offset reset
# L-36
duration: 30s
topics:
  t: { partitions: 1, preload: { records: 1000, batch: 100 } }
consumers:
  g: { client: librdkafka, assign: [t-0], start: 0s, process: 20ms, config: { auto.offset.reset: earliest, queued.min.messages: 250, max.partition.fetch.bytes: 1 } }
  strict: { client: librdkafka, topics: [t], config: { auto.offset.reset: error } }
timeline:
  - { at: 500ms, delete_records: t-0, before: 800 }
expect:
  - delivered(g) == 500
  - committed(g, t-0) == 1000
  - exceptions(strict, _AUTO_OFFSET_RESET) == 1
  - delivered(strict) == 0
