# A consumer sends a record to the dead letter topic and crashes before it commits. What is in the topic?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: dead letter queue duplicates, DLQ, DLT, dead letter topic, crash before commit, reprocess dead letters
# keywords: DeadLetterPublishingRecoverer, commit order
name: A crash before the offset commit writes a record to the dead letter topic twice
about: |
  The record is in the dead letter topic twice. The send and the offset commit are two separate steps. The restarted
  consumer resumes from the last committed offset, fails on the same record and sends it again. The opposite order is
  worse: if the consumer commits first, a crash before the send loses the record. The consumer of a dead letter topic
  must therefore tolerate duplicates, for example by an ID in each record.
duration: 2min
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 100, spacing: 100ms } }
  orders-dlt: {}
consumers:
  billing:
    topics: [orders]
    process: 100ms
    commit: sync
    on.failure: { fail.offsets: { orders-0: 50 }, then: dead_letter(orders-dlt) }
    config: { auto.offset.reset: earliest }
timeline:
  - { id: kill, when: dead_lettered(billing) == 1, crash: billing/1, for: 5s }
variants:
  commit-after: {}
  commit-before: { consumers.billing.commit: before, timeline.kill.when: failures(billing) == 1 }
expect:
  - commit-after: [dead_lettered(billing) == 2, dead_lettered_again(billing) == 1, log_end(orders-dlt-0) == 2]
  - commit-before: [dead_lettered(billing) == 0, log_end(orders-dlt-0) == 0, never_processed(billing) == 50]
ask:
  - question: >-
      A consumer sends a bad record to the dead letter topic and crashes before it commits the offset. How many times is
      the record in that topic in the end?
    until: kill
    variant: commit-after
    answers:
      - not at all: log_end(orders-dlt-0) == 0
      - once: log_end(orders-dlt-0) == 1
      - twice: log_end(orders-dlt-0) == 2
    overlooked: >-
      The send and the commit are separate steps. The restarted consumer resumes from the last commit and fails on the
      record again.
    next: What happens if the consumer commits first?
    next.answer: >-
      A crash between the commit and the send then loses the record. The restarted consumer resumes after it, so the
      record is neither processed nor in the dead letter topic. The rest of the committed batch is skipped too.
show:
  - copies in the dead letter topic: dead_lettered(billing)
plots:
  - "Copies in the dead letter topic: log_end(orders-dlt-0)"
  - "Records never processed: never_processed(billing)"
