name: records that lay there from the start have times of their own, also within a batch
duration: 30s
topics:
  one: { preload: { records: 7200, spacing: 1s, batch: 1 } }
  ten: { preload: { records: 7200, spacing: 1s, batch: 10 } }
  odd: { preload: { records: 7200, spacing: 1s, batch: 77 } }
consumers:
  a: { topics: [one], config: { auto.offset.reset: "by_duration:PT1H" } }
  b: { topics: [ten], config: { auto.offset.reset: "by_duration:PT1H" } }
  c: { topics: [odd], config: { auto.offset.reset: "by_duration:PT1H" } }
expect:
  - first_offset(a/1, one-0) between 3603 and 3607
  - first_offset(b/1, ten-0) between 3603 and 3607
  - first_offset(c/1, odd-0) between 3603 and 3607
  - offset_at(ten-0, 0s) == 7199
  - offset_at(odd-0, 0s) == 7199
