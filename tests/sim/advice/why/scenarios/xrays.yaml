name: a clinic's X-ray pictures and the drawer for those that cannot be read
duration: 90s
settle: 0s
topics:
  pictures: { partitions: 3, config: { max.message.bytes: 2097152 } }
  unreadable: { partitions: 1, config: { max.message.bytes: 20000 } }
producers:
  scanner: { topic: pictures, rate: 15/s, value.size: 60KB, key: sequence(30) }
consumers:
  archive:
    topics: [pictures]
    members: 3
    process: 10ms
    commit: sync
    on.failure: { fail.offsets: { pictures-1: 100 }, then: dead_letter(unreadable), retries: 2 }
    config: { auto.offset.reset: earliest }
expect:
  - position_lag(archive) < 100
