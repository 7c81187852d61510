# Does raising max.poll.records make a lagging consumer faster?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: max.poll.records, consumer tuning, consumer throughput, poll batch size, records per poll
# keywords: max.poll.records vs fetch size, speed up consumer, larger batches
name: Raising max.poll.records does not speed up processing; a crash redelivers more
about: |
  No, not if the processing time per record is the bottleneck. max.poll.records only limits how many already fetched
  records one poll() returns. At 2 ms per record, throughput is about the same with 50, 500 or 5,000. Larger batches
  have two costs. After a crash, the whole uncommitted batch is redelivered. And if a batch takes longer than
  max.poll.interval.ms, the consumer is removed from the group and loses its partitions.
duration: 90s
settle: 0s
topics: { orders: { assignment: [[1, 2, 3]], preload: { records: 100000, spacing: 1ms, batch: 500 } } }
consumers: { billing: { topics: [orders], process: 2ms, commit: sync, config: { auto.offset.reset: earliest } } }
timeline:
  - { id: kill, at: 40s, crash: billing, for: 10s }
variants:
  by-50: { consumers.billing.config.max.poll.records: 50 }
  by-500: { consumers.billing.config.max.poll.records: 500 }
  by-5000: { consumers.billing.config.max.poll.records: 5000 }
expect:
  - delivered(billing) > 10000
  - redelivered(billing) <= 5000
  - processed(billing) between 16000 and 18600 at kill
  - by-50: redelivered(billing) <= 50
  - by-500: redelivered(billing) <= 500
  - by-5000: redelivered(billing) > 500
show:
  - records processed before the crash: processed(billing) at kill
  - records redelivered after the crash: redelivered(billing)
plots: [processed, redelivered]
ask:
  - question: >-
      A lagging consumer needs 2 ms per record. You raise max.poll.records from 500 to 5,000. How many records does it
      process in the first 40 s?
    variant: by-5000
    answers:
      - ten times as many: processed(billing) > 100000 at kill
      - twice as many: processed(billing) between 30000 and 50000 at kill
      - about as many as before: processed(billing) between 15000 and 20000 at kill
    overlooked: The processing time per record does not depend on the batch size.
    next: How many records are redelivered after the crash with 50, and how many with 5,000?
    next.answer: >-
      The whole uncommitted batch is redelivered, so the limits are 50 and 5,000 records. In this run, 50 and 4,500
      records are redelivered, because a poll() can return fewer records than max.poll.records.
