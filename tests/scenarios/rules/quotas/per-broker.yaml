name: Each broker enforces a quota by itself, and the quota can be removed (R6.4)
duration: 30s
topics:
  one: { assignment: [[1], [1]] }
  two: { assignment: [[1], [2]] }
producers:
  narrow: { topic: one, rate: 20/s, value.size: 4KB, key: uniform(1000) }
  wide: { topic: two, rate: 20/s, value.size: 4KB, key: uniform(1000) }
timeline:
  - { at: 0s, quota: default client, producer_byte_rate: 60KB/s }
  - { at: 15s, quota: default client, producer_byte_rate: none }
expect:
  - throttled(narrow, max) > 0s
  - throttled(wide, max) == 0s
  - latency(narrow, max) < 100ms from 22s to 30s
  - failed() == 0
