name: librdkafka fetches ahead until its queue is full, and pause() discards the queued records
about: |
  L-27, L-28, L-35. The broker stops, so the application receives only the records that were queued before.
duration: 20s
settle: 0s
cluster: { brokers: 2, config: { offsets.topic.num.partitions: 1, offsets.topic.replication.factor: 1 } }
topics:
  t: { assignment: [[1]], preload: { records: 5000, batch: 100 } }
  __consumer_offsets: { assignment: [[2]] }
consumers:
  ahead: { client: librdkafka, assign: [t-0], consume: 5000, process: manual, start: 0s, config: { auto.offset.reset: earliest, max.partition.fetch.bytes: 1 } }
  limited: { client: librdkafka, assign: [t-0], consume: 5000, process: manual, start: 0s, config: { auto.offset.reset: earliest, max.partition.fetch.bytes: 1, queued.min.messages: 250 } }
  paused: { client: librdkafka, assign: [t-0], consume: 5000, process: manual, start: 0s, config: { auto.offset.reset: earliest, max.partition.fetch.bytes: 1 } }
timeline:
  - { at: 5s, crash: broker 1 }
  - { at: 6s, pause: paused/1 }
  - { resume: paused/1 }
  - { poll: ahead/1 }
  - { poll: limited/1 }
  - { poll: paused/1 }
expect:
  - delivered(ahead) == 5000
  - delivered(limited) == 300
  - delivered(paused) == 0
