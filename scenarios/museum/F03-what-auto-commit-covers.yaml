# Can enable.auto.commit lose records if a consumer stops in the middle of a batch?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: enable.auto.commit, auto-commit, is auto commit safe, when does auto commit happen, auto commit data loss
# keywords: auto.commit.interval.ms, close() commits offsets, worker thread
name: Auto-commit loses records with close() or worker threads, but not in a plain crash
about: |
  Not in a plain crash. Auto-commit runs inside poll() and covers only the records that earlier polls returned, so a
  crash causes reprocessing. Two patterns do lose records. In the first, an exception leads to close(), which commits
  all 500 polled records although only 120 were processed. In the second, the application passes records to a worker
  thread. The next poll() commits them before the thread has processed them.
duration: 2min
topics:
  orders: { assignment: [[1, 2, 3]], preload: { records: 1000, spacing: 10ms, batch: 100 } }
consumers:
  killed: { topics: [orders], process: 100ms, config: { auto.offset.reset: earliest } }
  closed: { topics: [orders], process: 100ms, on.failure: { fail.offsets: { orders-0: 120 }, then: close }, config: { auto.offset.reset: earliest } }
  threaded: { topics: [orders], process: 100ms, workers: 1, config: { auto.offset.reset: earliest } }
timeline:
  - { when: processed(killed) == 120, crash: killed/1, for: 5s }
  - { when: "committed(threaded, orders-0) >= 500", crash: threaded/1, for: 5s }
expect:
  - committed(closed, orders-0) == 500
  - never_processed(closed) == 380
  - never_processed(killed) == 0
  - processed_again(killed) == 120
  - never_processed(threaded) > 400
ask:
  - question: >-
      With auto-commit on, the consumer of group closed polls 500 records, fails on the 121st and calls close(). Which
      offset is committed?
    answers:
      - none, the batch did not finish: committed(closed, orders-0) == none
      - 120, the number processed: committed(closed, orders-0) == 120
      - 500, all that poll() returned: committed(closed, orders-0) == 500
    overlooked: close() commits the consumer's position, which is after all records that poll() returned.
    next: What happens if the consumer is killed instead?
    next.answer: >-
      The consumer commits nothing for that batch. The restarted consumer begins at offset 0 again, so 120 records are
      processed twice and none is lost.
show:
  - records never processed after a plain crash: never_processed(killed)
  - ... after close(): never_processed(closed)
  - ... after a crash with a worker thread: never_processed(threaded)
plots: [delivery]
labels: { killed: plain crash, closed: close(), threaded: crash with a worker thread }
