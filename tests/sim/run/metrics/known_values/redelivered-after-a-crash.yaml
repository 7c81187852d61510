name: what was not committed comes again
duration: 60s
topics: { t: { preload: { records: 50, spacing: 1s } } }
consumers:
  g: { topics: [t], commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 20s, crash: g/1, for: 2s }
expect:
  - delivered(g) == 100
  - redelivered(g) == 50
  - out_of_order(g) == 49   # the last of them is no earlier one
