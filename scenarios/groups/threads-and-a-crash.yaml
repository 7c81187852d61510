# A consumer passes its records to four worker threads and crashes. Are records lost?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: multithreaded consumer, worker threads, auto-commit data loss, thread pool, asynchronous processing
# keywords: enable.auto.commit, manual commit, ExecutorService, which offset to commit
name: With worker threads, auto-commit loses unprocessed records in a crash
about: |
  Yes, with enable.auto.commit=true. poll() commits the records that earlier polls returned, even if they still wait for
  a worker thread. A crash loses those records. A manual commit before processing (commit: before) has the same effect,
  without the delay of the commit interval. To lose nothing, commit only an offset below which every record is
  processed. Some records are then processed twice after a crash.
start: warm
duration: 2min
topics:
  orders: { partitions: 2 }
producers:
  checkout: { topic: orders, rate: 400/s, key: sequence(200), stop: 90s }
consumers:
  billing:
    topics: [orders]
    process: 12ms
    workers: { threads: 4, order: key, pause.above: 500 records }
    config: { auto.commit.interval.ms: 1000 }
timeline:
  - { id: kill, at: 40s, crash: billing/1, for: 5s }
variants:
  auto-commit: {}
  commit-what-is-done: { consumers.billing.commit: sync }
expect:
  - auto-commit: never_processed(billing) between 50 and 1100
  - commit-what-is-done: [never_processed(billing) == 0, processed_again(billing) < 1100]
  - commit-what-is-done: processed_again(billing) > 0
show:
  - records never processed: never_processed(billing)
  - records processed twice: processed_again(billing)
plots: [delivery]
ask:
  - question: A consumer with auto-commit passes its records to four worker threads and crashes. Which records are lost?
    until: kill
    variant: auto-commit
    answers:
      - the records that were queued for the threads: never_processed(billing) between 50 and 1100
      - no records, because auto-commit is at-least-once: never_processed(billing) == 0
      - only the one record that each thread was processing: never_processed(billing) between 1 and 4
    overlooked: Auto-commit treats every record that poll() returned as processed.
    next: Which offset can the application safely commit?
    next.answer: >-
      For each partition, the application can commit the offset of the oldest record that is not yet processed. All
      records below that offset are complete. After a crash, some later records are processed twice, but none is lost.
