# Why does my consumer get records only every 20 seconds?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: consumer quota, consumer_byte_rate, fetch-throttle-time, throttled consumer, empty fetch, client quota
# keywords: max.partition.fetch.bytes, slow consumer without errors
name: A consumer with large fetches gets only half of its quota
about: |
  The consumer has a backlog and a quota of 50 KB/s. The broker limits a fetch to the quota of 10 s, which is 500 KB.
  A second fetch of that size exceeds the quota until the first one has left the measured window. The broker responds to
  it without records, and with a throttle time of 10 s. This happens twice, so the consumer gets 500 KB every 20 s.
  With fetches of 50 KB, it gets its whole quota.
duration: 115s
settle: 0s
topics:
  events: { preload: { records: 10000, batch: 16, value.size: 1000B } }
consumers:
  reports: { assign: [events-0], start: 1s, config: { auto.offset.reset: earliest } }
timeline:
  - { id: limit, at: 0s, quota: reports, consumer_byte_rate: 50KB/s }
variants:
  large-fetches: {}
  small-fetches: { consumers.reports.config.max.partition.fetch.bytes: 50000 }
show:
  - longest throttle time: throttled(reports, max)
  - records consumed with a quota of 50 KB/s: delivered(reports)
plots: [processed]
expect:
  - large-fetches: [delivered(reports) between 2800 and 3000, gap(reports) between 19.8s and 20.4s]
  - small-fetches: [delivered(reports) > 4500, "throttled(reports, max) < 3s"]
ask:
  - question: >-
      A consumer with default settings has a backlog of 1 KB records and a quota of 50 KB/s. How does it receive them?
    until: limit
    variant: large-fetches
    answers:
      - about 500 records at once, every 20 s: gap(reports) > 15s
      - about 50 records in every second: gap(reports) < 2s
      - at full speed, because quotas only limit producers: delivered(reports) == 10000
    overlooked: A throttled fetch returns no records, and the next fetch of the same size can be throttled again.
    next: Which fetch size lets the consumer use its whole quota?
    next.answer: >-
      Use a fetch size of about one second of the quota, here max.partition.fetch.bytes=50000. The broker then throttles
      the consumer only briefly, and the consumer receives about 50 KB/s.
