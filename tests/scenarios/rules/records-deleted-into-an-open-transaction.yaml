name: DeleteRecords into the middle of an open transaction
# UnifiedLog.maybeIncrementFirstUnstableOffset: the first unstable offset is not below the log start.
topics: { t: { partitions: 1 } }
producers:
  p: { topic: t, config: { transactional.id: p, linger.ms: 0 } }
  q: { topic: t, config: { linger.ms: 0 } }
consumers:
  c: { assign: [t-0], start: manual, config: { isolation.level: read_committed, auto.offset.reset: earliest } }
timeline:
  - wait: producer_epoch(p) == 0
  - { send: q, values: [a] }
  - { begin: p }
  - { send: p, values: [b] }
  - { send: p, values: [b2] }
  - { send: q, values: [c, d] }
  - { delete_records: t, before: 3, gets: ok }
  - { wait: 500ms }
  - expect:
      - last_stable_offset(t-0) == 3
      - log_start(t-0) == 3
      - open_transactions(t-0) == 1
  - { start: c }
  - { wait: 2s }
  - { expect: "position(c/1, t-0) == 3" }
  - { abort: p }
  - { wait: 1s }
expect:
  - read(c) == [c, d]
  - last_stable_offset(t-0) == 6
