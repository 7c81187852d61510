# The set-up of scenarios/transactions/aborted-records-are-read.yaml as it was recorded, with a cold start.
name: Aborted records stay in the log, and only read_committed consumers skip them
duration: 60s
topics:
  orders: { partitions: 1 }
producers:
  shop: { topic: orders, rate: 200/s, transaction: { every: 1s, abort: 10% }, config: { transactional.id: shop } }
consumers:
  careful: { topics: [orders], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
  hasty: { topics: [orders], config: { auto.offset.reset: earliest } }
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
