name: by_duration where no record is that young
# ListOffsets answers -1; OffsetFetcherUtils leaves the partition waiting, next try after request.timeout.ms.
topics: { t: { partitions: 1, preload: { records: 10, spacing: 0.5s } } }
producers: { p: { topic: t, config: { linger.ms: 0 } } }
consumers:
  m: { topics: [t], start: 10s, config: { auto.offset.reset: "by_duration:PT1S" } }
timeline:
  - { wait: 20s }
  - { expect: "position(m/1, t-0) == none" }
  - { send: p, values: [x] }
  - { wait: 10s }
  - { expect: "delivered(m) == 0" }
  - { wait: 20s }
settle: 0s
expect:
  - delivered(m) == 0
