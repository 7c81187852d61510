name: what is worked through counts record by record
duration: 20s
topics: { t: { preload: { records: 100, spacing: 1s } } }
consumers:
  g: { topics: [t], process: 20ms, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 10 } }
timeline:
  - { id: seven, wait: processed(g) == 7 }
  - { crash: g/1 }
expect:
  - processed(g) == 7
  - delivered(g) == 10
  - time(processed(g) == 7) - time(processed(g) == 6) == 20ms
  - elapsed(seven, processed(g) == 8) == none
