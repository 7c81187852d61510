name: a share group removes a member that crashes or stops polling, and assigns new partitions
topics: { t: { partitions: 3 } }
consumers:
  s: { topics: [t], share: true, members: 2 }
  slow: { topics: [t], share: true, process: manual, config: { max.poll.interval.ms: 12000 } }
timeline:
  - { poll: slow/1, timeout: 1s }
  - { at: 12s, expect: "members(slow) == 1" }
  - { at: 19s, expect: "members(slow) == 0" }
  - { at: 20s, poll: slow/1, timeout: 1s }
  - { at: 22s, expect: "members(slow) == 1" }
  - { at: 23s, crash: s/2 }
  - { at: 62s, expect: "members(s) == 2" }
  - { at: 74s, expect: ["members(s) == 1", "count(assignment(s/1)) == 3"] }
  - { at: 75s, add_partitions: t, to: 5 }
duration: 90s
expect:
  - count(assignment(s/1)) == 5
