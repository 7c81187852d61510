# yaml-language-server: $schema=../scenario.schema.json
name: a crash repeats what was handed out since the last auto-commit, so the moment decides between nothing and 5 s of records
about: |
  Auto-commit runs inside poll(), 5.0 to 5.1 s after the assignment and every 5.0 to 5.1 s from then on; it covers what earlier polls returned.
  Three groups read the same topic and lose their member at three ages. At 100 records/s the age of the last commit times 100 comes again.
# covers autocommit.crash-phase0, -phase2 and -phase4
kafka: "4.3"
duration: 35s
topics:
  t: { partitions: 1 }
producers:
  load: { topic: t, rate: 100/s, burst: 10 }
# start: 0s, because the recorded members started together in one process
consumers:                                     # a short session: the replacement gets the partition when the dead member's session ends
  old: { topics: [t], start: 0s, process.poll: 100ms, config: { session.timeout.ms: 6000, auto.offset.reset: earliest } }
  mid: { topics: [t], start: 0s, process.poll: 100ms, config: { session.timeout.ms: 6000, auto.offset.reset: earliest } }
  young: { topics: [t], start: 0s, process.poll: 100ms, config: { session.timeout.ms: 6000, auto.offset.reset: earliest } }
timeline:
  - { id: assigned, wait: state(old) == Stable }
  - { id: kill-young, after: assigned, delay: 6.6s..8.1s, crash: young/1 }
  - { after: kill-young, delay: 0.5s, join: young }
  - { id: kill-mid, after: assigned, delay: 8.9s..9.8s, crash: mid/1 }
  - { after: kill-mid, delay: 0.5s, join: mid }
  - { id: kill-old, after: assigned, delay: 10.7s..12.2s, crash: old/1 }
  - { after: kill-old, delay: 0.5s, join: old }
  - when: redelivered(old) > 0                  # nothing was committed since: the newcomer starts exactly there
    expect:
      - first_offset(old/2, t-0) == committed(old, t-0)
  - when: redelivered(mid) > 0
    expect:
      - first_offset(mid/2, t-0) == committed(mid, t-0)
  - when: redelivered(young) > 0
    expect:
      - first_offset(young/2, t-0) == committed(young, t-0)
expect:
  # 100/s times (age at the kill - last commit: 5.0..5.1, 10.0..10.2), one burst and one step of 0.1 s either way
  - redelivered(old) between 30 and 240        # second commit 0.5 to 2.2 s ago
  - redelivered(mid) between 360 and 500       # 3.8 to 4.8 s after the first; the third recording, killed at 10.6 s, was past the second: 50
  - redelivered(young) between 130 and 330     # 1.5 to 3.1 s after the first
  - delivered(old) - redelivered(old) == in_log(load)
  - delivered(mid) - redelivered(mid) == in_log(load)
  - delivered(young) - redelivered(young) == in_log(load)
