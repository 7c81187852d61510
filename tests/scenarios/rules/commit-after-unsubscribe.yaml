name: commitSync(offsets) after unsubscribe()
# hasAutoAssignedPartitions() is false: no generation, no member id. An Empty group takes it, another one answers UNKNOWN_MEMBER_ID.
topics: { t: { partitions: 2 } }
consumers:
  c: { topics: [t], process: manual, config: { auto.offset.reset: earliest, enable.auto.commit: false } }
  d: { topics: [t], members: 2, process: manual, start: 0s, config: { auto.offset.reset: earliest, enable.auto.commit: false } }
timeline:
  - { poll: c/1, timeout: 5s }
  - { unsubscribe: c/1 }
  - { wait: 500ms }
  - { commit: c/1, offsets: { t-0: 5 }, gets: ok }
  - at: 10s
    poll: d
    timeout: 5s
  - { poll: d, timeout: 1s }
  - { unsubscribe: d/1 }
  - { wait: 500ms }
  - { commit: d/1, offsets: { t-0: 5 }, gets: CommitFailedException }
expect:
  - committed(c, t-0) == 5
