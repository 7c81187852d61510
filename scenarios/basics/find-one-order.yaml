# Can I look up one record in Kafka by its key, as I would in a database?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: lookup by key, query a topic, Kafka as a database, find a message, random access, offset index, time index
# keywords: seek, full scan
name: Finding a record by its offset takes one read, but finding it by its key takes a scan
about: |
  No. A partition has an offset index and a time index, but no index by key or value. To find an order, a consumer must
  scan the partition from the beginning. Here it reads all 1,000,000 records to find the last one. A consumer that knows
  the offset calls seek() and reads one record. For lookups by key, let a consumer build its own table or write the
  records to a database.
duration: 60s
settle: 0s
topics: { orders: { preload: { records: 1000000, spacing: 1ms, batch: 500, value.size: 1KB } } }
consumers:
  search: { assign: [orders-0], commit: none, config: { auto.offset.reset: earliest } }
  jump: { assign: [orders-0], commit: none, process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 1s, seek: jump/1, to: 999999 }
  - { id: there, poll: jump/1, timeout: 5s }
expect:
  - delivered(jump) == 1
  - delivered(search) == 1000000
  - time(delivered(search) == 1000000) > 1s
show:
  - records read to find the last order, with its offset: delivered(jump)
  - records read to find it by its key: delivered(search)
  - time at which the scan ends: time(delivered(search) == 1000000)
plots:
  - Records read, by key: delivered(search)
  - Records read, by offset: delivered(jump)
ask:
  - question: >-
      A partition holds a million orders. You know the ID of one order, but not its offset. How many records must you
      read to find it?
    answers:
      - one, with the index of the keys: delivered(search) == 1
      - about twenty, with a binary search: delivered(search) between 2 and 100
      - up to a million, with a scan: delivered(search) == 1000000
    overlooked: Kafka has no index by key or value.
    next: Which two kinds of lookup does a partition support?
    next.answer: >-
      A partition supports lookup by offset and by timestamp. A consumer calls seek() to go to an offset. It calls
      offsetsForTimes() to find the first offset whose timestamp is at or after a given time.
