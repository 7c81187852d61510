name: a leader change stops librdkafka for fetch.error.backoff.ms, and a full queue for fetch.queue.backoff.ms
# L-28, L-30
duration: 20s
topics:
  t: { assignment: [[1, 2, 3]] }
  u: { assignment: [[3]], preload: { records: 1000, batch: 100 } }
producers: { load: { topic: t, rate: 200/s } }
consumers:
  rd: { client: librdkafka, topics: [t], config: { auto.offset.reset: earliest, fetch.error.backoff.ms: 2000 } }
  small: { client: librdkafka, assign: [u-0], start: 0s, process: 1ms, config: { auto.offset.reset: earliest, queued.min.messages: 10, max.partition.fetch.bytes: 1 } }
timeline:
  - { id: move, at: 10s, shutdown: broker 1 }
expect:
  - gap(rd) between 1.3s and 2.1s after move
  - delivered(small) == 1000 at move
  - delivered(small) == 500 at 4.9s
  - redelivered(rd) == 0
  - skipped(rd) == 0
