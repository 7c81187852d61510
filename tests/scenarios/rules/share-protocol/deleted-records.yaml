name: a share group continues at the log start offset when its records are deleted
topics: { t: { partitions: 1, preload: { records: 30, batch: 10 } } }
consumers:
  s: { topics: [t], share: true, process: manual, config: { share.auto.offset.reset: earliest, max.poll.records: 10 } }
timeline:
  - { poll: s/1, timeout: 10s }
  - { delete_records: t, before: 25, gets: ok }
  - { poll: s/1, timeout: 1s }
  - { commit: s/1, gets: ok }
expect:
  - delivered(s) == 15
  - start_offset(s, t-0) == 30
