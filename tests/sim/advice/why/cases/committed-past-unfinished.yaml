# why: skipped
# fix: consumers.g.commit=sync | sometimes | at most 0
name: a worker commits past a slow record
start: warm
duration: 15s
topics: { t: {} }
producers: { p: { topic: t, rate: 20/s } }
consumers:
  g:
    topics: [t]
    slow.records: { offsets: { t-0: 100 }, process: 20s, times: 1 }
    workers: { threads: 4, order: none }
    commit: sync.record
timeline:
  - { at: 10s, crash: g/1, for: 2s }
