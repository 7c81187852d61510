name: max.poll.records is rounded up to whole batches unless share.acquire.mode is record_limit
topics: { t: { partitions: 1, preload: { records: 30, batch: 10 } } }
consumers:
  batches: { topics: [t], share: true, process: manual, config: { share.auto.offset.reset: earliest, max.poll.records: 3 } }
  exact:
    topics: [t]
    share: true
    process: manual
    config: { share.auto.offset.reset: earliest, max.poll.records: 3, share.acquire.mode: record_limit }
timeline:
  - { poll: batches/1, timeout: 10s }
  - { poll: exact/1, timeout: 10s }
  - { wait: 1s }
expect:
  - acquired(batches) == 10
  - acquired(exact) == 3
