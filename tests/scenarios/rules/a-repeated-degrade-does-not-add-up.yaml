# Each repetition replaces the previous effect of its entry, also without `for`. Separate entries add up.
name: a repeated degrade does not add up
duration: 8s
topics: { t: {} }
producers:
  repeated: { topic: t, rate: 5/s }
  twice: { topic: t, rate: 5/s }
timeline:
  - { every: 1s, degrade: repeated, latency: 40ms }
  - { at: 1s, degrade: twice, latency: 40ms }
  - { at: 2s, degrade: twice, latency: 40ms }
expect:
  - latency(repeated, max) between 80ms and 95ms after 7s
  - latency(twice, max) between 160ms and 175ms after 7s
