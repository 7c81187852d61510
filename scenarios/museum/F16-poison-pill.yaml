# One record can never be processed (a poison pill). What happens to the records after it?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: poison pill, poison message, consumer stuck at one offset, infinite retry, crash loop, head-of-line blocking
# keywords: skip bad record, deserialization error, dead letter topic
name: A poison pill blocks its partition until it is skipped or dead-lettered
about: |
  If the consumer retries it in place, all later records of the partition wait. The committed offset stays at 37, and
  consumer lag grows with the traffic. A crash or close() only passes the record to the next member, until no member is
  left. The consumer can instead skip the record after a few attempts or send it to a dead letter topic. The partition
  is then blocked only during those attempts.
start: warm
duration: 1min
settle: 0s
topics:
  orders: { assignment: [[1, 2, 3]] }
  orders-dlt: { partitions: 1 }
producers:
  checkout: { topic: orders, rate: 20/s }
consumers:
  billing:
    topics: [orders]
    members: 3
    commit: sync.record
    on.failure: { fail.offsets: { orders-0: 37 }, then: retry }
variants:
  retry: {}
  close: { consumers.billing.on.failure.then: close }
  skip: { consumers.billing.on.failure: { then: skip, retries: 3, backoff: 2s } }
  dead-letter: { consumers.billing.on.failure.then: dead_letter(orders-dlt) }
expect:
  - retry: ["committed(billing, orders-0) == 37", position_lag(billing) > 1000, failures(billing) > 55]
  - close: ["committed(billing, orders-0) == 37", failures(billing) == 3, members(billing) == 0]
  - skip: [given_up(billing) == 1, failures(billing) == 4, position_lag(billing) < 25]
  - dead-letter: [dead_lettered(billing) == 1, failures(billing) == 1, position_lag(billing) < 25]
plots:
  - waiting
  - Poison pills, skipped: given_up(billing)
  - Poison pills, dead-lettered: dead_lettered(billing)
ask:
  - question: >-
      The record at offset 37 always fails, and the consumer retries it forever. Which offset is committed after one
      minute?
    variant: retry
    answers:
      - none, the first batch never finishes: committed(billing, orders-0) == none
      - 37, the offset of the bad record: committed(billing, orders-0) == 37
      - the log end, after all valid records: committed(billing, orders-0) > 1000
    overlooked: A partition is processed in order, so valid records wait behind the failing one.
    next: Does restarting the consumer help?
    next.answer: >-
      No. The restarted consumer, or the next owner of the partition, resumes at committed offset 37 and fails on the
      same record. The application must skip the record, send it to a dead letter topic, or be fixed.
