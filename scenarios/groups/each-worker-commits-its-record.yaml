# Each of my worker threads commits its record after it has processed it. Is that at-least-once delivery?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: commit from a worker thread, out-of-order commit, commit per message, goroutine per message
# keywords: acknowledge a single record, commit past an unfinished record, CommitMessages in a worker pool
name: Workers that commit their own records skip the unfinished ones after a crash
about: |
  No. A commit does not acknowledge one record. It sets one offset for the partition, which covers all earlier records.
  Here one record takes 20 s, and the other workers commit later offsets in that time. After a crash, the consumer
  continues behind the slow record and never processes it. The safe commit stops at the first unfinished record. The
  finished records behind that one are then processed again.
start: warm
duration: 30s
topics:
  jobs: {}
producers:
  web: { topic: jobs, rate: 20/s }
consumers:
  pool:
    topics: [jobs]
    process: 20ms
    slow.records: { offsets: { jobs-0: 100 }, process: 20s, times: 1 }
    workers: { threads: 4, order: none }
    commit: sync.record
    config: { session.timeout.ms: 6000, heartbeat.interval.ms: 2000 }
timeline:
  - { id: kill, at: 10s, crash: pool/1, for: 2s }
variants:
  own-record: {}
  first-unfinished: { consumers.pool.commit: sync }
expect:
  - own-record: [never_processed(pool) == 1, processed_again(pool) <= 2]
  - first-unfinished: [never_processed(pool) == 0, processed_again(pool) between 95 and 100]  # those of 5 s
show:
  - records never processed: never_processed(pool)
  - records processed twice: processed_again(pool)
plots: [delivery]
ask:
  - question: >-
      Four workers each commit a record after they have processed it. One record is still in progress when the process
      crashes, and 100 later ones are finished. What happens to that record?
    until: kill
    variant: own-record
    answers:
      - it is never processed: never_processed(pool) > 0
      - it is redelivered, because its worker has not committed it: never_processed(pool) == 0
    overlooked: The commit of a later record also covers the unfinished one.
    next: What does the safe commit cost?
    next.answer: >-
      The committed offset stays at the slow record, so the consumer lag grows, and a crash repeats all later records.
      A share group acknowledges single records instead.
