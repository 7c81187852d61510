name: forward over a gap, back into it
duration: 60s
settle: 0s
topics: { t: { preload: { records: 100 } } }
consumers: { g: { assign: [t-0], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 10 } } }
timeline:
  - { poll: g/1, timeout: 10s }      # 0 to 9
  - { seek: g/1, to: 50 }
  - { poll: g/1, timeout: 10s }      # 50 to 59
  - { seek: g/1, to: 30 }
  - { poll: g/1, timeout: 10s }      # 30 to 39
  - { seek: g/1, to: 60 }
expect:
  - delivered(g) == 30
  - redelivered(g) == 0
  - out_of_order(g) == 10
  - skipped(g) == 30
  - unread(g) == 40
