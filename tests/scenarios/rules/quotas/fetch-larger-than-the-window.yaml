name: The fetch of a consumer with a backlog and a small quota, in three releases (R6.4)
duration: 45s
settle: 0s
topics: { t: { preload: { records: 6000, batch: 16, value.size: 1000B } } }
consumers:
  g: { assign: [t-0], start: 1s, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 0s, quota: g, consumer_byte_rate: 50KB/s }
variants:
  delayed: { kafka: "1.1" }
  starved: { kafka: "2.4" }
  limited: { kafka: "2.5" }
expect:
  - delayed: [delivered(g) >= 1024]
  - starved: [delivered(g) == 0]
  - limited: [delivered(g) == 1440]
