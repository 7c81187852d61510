name: what lies in the log is unread for a group that never came
duration: 10s
topics: { t: { preload: { records: 300, spacing: 1s } } }
consumers:
  early: { topics: [t], start: manual, config: { auto.offset.reset: earliest } }
  late: { topics: [t], start: manual, config: { auto.offset.reset: latest } }
expect:
  - unread(early) == 300
  - unread(late) == 0
  - skipped(early) == 0
  - skipped(late) == 0
  - delivered(early) == 0
