name: without a duration a run ends though a call never returns
topics: { t: { partitions: 1 } }
producers: { p: { topic: t, rate: 1/min } }
consumers: { g: { topics: [t], process: manual, config: { auto.offset.reset: earliest } } }
timeline:
  - { at: 10s, freeze: g/1 }
  - { id: asked, poll: g/1, timeout: 1s }
  - { id: never, note: x }
expect:
  - time(not alive(g/1)) == none
