# A consumer commits offsets before processing and then crashes. Are the remaining records processed?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: at-most-once, commit before processing, consumer loses messages, silent message loss
# keywords: zero lag but missing records, early commit, consumer crash
name: "At-most-once: a crash after an early commit loses the unprocessed records"
about: |
  No. The consumer polls ten records, commits offset 10, and crashes after it has processed four. The group resumes from
  offset 10, so the other six are never processed. Nothing reports the loss: consumer lag is 0, and poll() returned
  every record. This is at-most-once delivery.
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 10, spacing: 1s } }
consumers:
  billing: { topics: [orders], process: 1s, commit: before, config: { auto.offset.reset: earliest } }
timeline:
  - { id: kill, when: processed(billing) == 4, crash: billing/1, for: 5s }
  - { wait: state(billing) == Stable }
expect:
  - committed(billing, orders-0) == 10
  - delivered(billing) == 10
  - processed(billing) == 4
  - lag(billing) == 0
  - skipped(billing) == 0
  - never_processed(billing) == 6
show:
  - records committed before processing: committed(billing, orders-0)
  - records processed before the crash: processed(billing)
  - records never processed: never_processed(billing)
plots:
  - Records, committed: committed(billing, orders-0)
  - Records, processed: processed(billing)
  - Records never processed: never_processed(billing)
ask:
  - question: A consumer polls and commits ten records. It crashes after processing four. Who processes the other six?
    until: kill
    answers:
      - no consumer, the group skips them: processed(billing) == 4
      - the restarted consumer, after repeating the first four: processed(billing) == 14
      - the restarted consumer, from the fifth: processed(billing) == 10
    overlooked: The restarted consumer resumes from the committed offset, which is after all ten records.
    next: How would you detect this loss?
    next.answer: >-
      Kafka does not report this loss, and consumer lag is 0. Compare the IDs or counts of the records in the topic with
      the application's results. To prevent the loss, commit after processing.
