# fix: consumers.g.on.failure.then=dead_letter(dead-letters) | sometimes | at most 0
name: A failing record blocks its consumer
duration: 20s
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s } }
consumers:
  g: { topics: [t], on.failure: { fail.offsets: { t-0: 100 }, then: retry }, config: { auto.offset.reset: earliest } }
