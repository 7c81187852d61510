name: slow.records selects records by offset, key, share and interval
duration: 30s
topics:
  t: { preload: { records: 100, key: sequence(10) } }
consumers:
  by-offset: { topics: [t], start: 0s, slow.records: { offsets: { t-0: [37, 40] }, process: 2s }, config: { auto.offset.reset: earliest } }
  by-key: { topics: [t], start: 0s, slow.records: { keys: [k3], process: 1s }, config: { auto.offset.reset: earliest } }
  by-share: { topics: [t], start: 0s, slow.records: { share: 50%, process: 100ms }, config: { auto.offset.reset: earliest } }
  by-time: { topics: [t], start: 0s, process: 1ms, slow.records: { during: 0s..8s, process: 1s }, config: { auto.offset.reset: earliest } }
expect:
  - time(processed(by-offset) >= 38) - time(processed(by-offset) >= 37) between 1.99s and 2.01s
  - time(processed(by-offset) == 100) - time(delivered(by-offset) > 0) between 3.99s and 4.01s
  - time(processed(by-key) == 100) - time(delivered(by-key) > 0) between 9.99s and 10.01s
  - time(processed(by-share) == 100) - time(delivered(by-share) > 0) between 3.4s and 6.6s
  - time(processed(by-time) == 100) between 8s and 9.1s
