name: other worker threads continue beside a slow record, and the committed offset waits for it
duration: 40s
topics: { t: {} }
producers:
  p: { topic: t, rate: 10/s, start: 5s }
consumers:
  g:
    topics: [t]
    commit: sync
    workers: { threads: 2, order: none }
    slow.records: { offsets: { t-0: 50 }, process: 20s }
    config: { auto.offset.reset: earliest }
timeline:
  - at: 29s
    expect:
      - committed(g, t-0) == 50
      - processed(g) between 235 and 240
expect:
  - committed(g, t-0) == 350
  - redelivered(g) == 0
