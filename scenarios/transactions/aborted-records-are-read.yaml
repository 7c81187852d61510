# Do consumers see the records of aborted transactions, and what does read_committed cost?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: isolation.level, read_committed vs read_uncommitted, aborted transaction, dirty read, rollback
# keywords: abortTransaction, transaction latency, abort marker, last stable offset
name: Aborted records stay in the log, and only read_committed consumers skip them
about: |
  By default they do. An abort deletes nothing: the records and the abort marker stay in the log and use offsets. A
  consumer with the default isolation.level=read_uncommitted receives all records at once, including aborted ones. A
  read_committed consumer filters out aborted records and receives the others only after their transaction commits. That
  adds up to one transaction's duration to the latency: about 0.5 s on average for transactions of 1 s.
start: warm
duration: 60s
topics:
  orders: { partitions: 1 }
producers:
  shop: { topic: orders, rate: 200/s, transaction: { every: 1s, abort: 10% }, config: { transactional.id: shop } }
consumers:
  careful: { topics: [orders], config: { isolation.level: read_committed } }
  hasty: { topics: [orders] }
expect:
  - aborted_reads(careful) == 0
  - aborted_reads(hasty) > 0
  - delivered(hasty) == in_log(shop)
  - delivered(careful) == in_log(shop) - aborted_reads(hasty)
  - end_to_end(hasty, p50) < 50ms
  - end_to_end(careful, p50) between 300ms and 800ms
  - skipped(careful) == 0
  - log_end(orders-0) > in_log(shop)  # transaction markers use offsets
  - commit_wait(careful, mean) between 400ms and 600ms
show:
  - records in the log: in_log(shop)
  - aborted records read, read_uncommitted: aborted_reads(hasty)
  - aborted records read, read_committed: aborted_reads(careful)
  - mean wait for the transaction commit: commit_wait(careful, mean)
  - mean end-to-end latency, read_committed: end_to_end(careful, mean)
  - mean end-to-end latency, read_uncommitted: end_to_end(hasty, mean)
plots: [processed]
labels: { careful: read_committed consumer, hasty: read_uncommitted consumer }
ask:
  - question: >-
      A producer aborts one transaction in ten. Which of the aborted records in the log does a consumer with default
      settings receive?
    answers:
      - all, because they stay in the log: aborted_reads(hasty) > 0
      - none, because they were rolled back: aborted_reads(hasty) == 0
    overlooked: An abort deletes nothing from the log. Only isolation.level=read_committed filters out aborted records.
    next: What does read_committed cost?
    next.answer: >-
      read_committed adds latency, because the consumer receives a record only after its transaction commits. Here that
      is about 0.5 s on average for transactions of 1 s. An open transaction also delays all later records of the
      partition.
