# A verdict states the gap of the original run, although that gap belongs to the start-up.
# fix: consumers.billing.config.max.poll.records=20 | no_help | at most 0
name: Two static members are slower than max.poll.interval.ms
duration: 20min
settle: 0s
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 500, spacing: 1s } }
consumers:
  billing:
    topics: [orders]
    members: 2
    static: true
    process: 700ms
    commit: sync
    config: { auto.offset.reset: earliest }
