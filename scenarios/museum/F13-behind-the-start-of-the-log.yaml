# What does a consumer do if its committed offset is below the log start offset?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: offset out of range, OffsetOutOfRangeException, auto.offset.reset, earliest latest none, log start offset
# keywords: OFFSET_OUT_OF_RANGE, resetting offset, deleteRecords, NoOffsetForPartitionException
name: If the committed offset is out of range, auto.offset.reset decides where to resume
about: |
  The fetch fails with OFFSET_OUT_OF_RANGE, and auto.offset.reset applies. The group committed offset 100, and the log
  now starts at 5,000. With earliest, it resumes there and never reads 4,900 records. With latest, it skips the
  remaining 1,000 too. With none, poll() throws OffsetOutOfRangeException, so the application notices.
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 6000, spacing: 10ms, batch: 100 } }
consumers:
  billing: { assign: [orders-0], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 100 } }
timeline:
  - { seek: billing/1, to: 0 }
  - { poll: billing/1, timeout: 10s }
  - { pause: billing/1 }
  - { poll: billing/1, timeout: 100ms }                     # the first 100 records are now processed
  - { commit: billing/1, offsets: { orders-0: 100 }, gets: ok }
  - { shutdown: billing/1 }
  - { delete_records: orders-0, before: 5000, gets: ok }
  - { start: billing/1 }
  - { id: next, poll: billing/1, timeout: 10s }
variants:
  earliest: {}
  latest: { consumers.billing.config.auto.offset.reset: latest }
  none: { consumers.billing.config.auto.offset.reset: none }
expect:
  - committed(billing, orders-0) == 100
  - never_processed(billing) == 0
  - earliest: ["position(billing/1, orders-0) == 5100", skipped(billing) == 4900]
  - latest: ["position(billing/1, orders-0) == 6000", skipped(billing) == 5900]
  - none: ["exceptions(billing, OffsetOutOfRangeException) == 1", delivered(billing) == 100]
ask:
  - question: >-
      A group committed offset 100, and the log now starts at 5,000. The consumer polls 100 records with
      auto.offset.reset=earliest. What is its position?
    variant: earliest
    answers:
      - 200, after the next 100 offsets: position(billing/1, orders-0) == 200
      - 5,100, just after the log start: position(billing/1, orders-0) == 5100
      - 6,000, at the log end: position(billing/1, orders-0) == 6000
    overlooked: A committed offset that is out of range triggers auto.offset.reset, like a missing offset.
    next: How can you detect that 4,900 records were skipped?
    next.answer: >-
      Compare the committed offset with the log start offset before the consumer resumes. With auto.offset.reset=none,
      poll() throws OffsetOutOfRangeException instead of skipping. With earliest, the consumer only logs that its
      position was out of range.
show:
  - committed offset (the log starts at 5,000): committed(billing, orders-0)
  - position after one poll(): position(billing/1, orders-0)
  - records skipped: skipped(billing)
  - exceptions from poll(): exceptions(billing)
plots: [values]
