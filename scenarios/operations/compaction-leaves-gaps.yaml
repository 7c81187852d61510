# Are offsets still consecutive after log compaction? What does a consumer get at an offset that was removed?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: offset gaps in a compacted topic, holes in offsets, renumber offsets, seek to a compacted offset
# keywords: cleanup.policy=compact, record count differs from end offset
name: Compaction leaves gaps in the offsets, because a record never changes its offset
about: |
  No. The log cleaner removes older records of a key, and the other records keep their offsets. Here keys b and c are
  written twice, so offsets 1 and 2 are removed. The log end offset stays 7, although only five records remain. A
  consumer that seeks to offset 1 gets no error. It receives the next record that exists, at offset 3. The difference of
  two offsets is therefore only an upper bound for the number of records between them.
cluster: { config: { log.cleaner.backoff.ms: 1000 } }
topics:
  prices: { assignment: [[1, 2, 3]], config: { cleanup.policy: compact, segment.ms: 5000 } }
producers: { shop: { topic: prices, config: { linger.ms: 0 } } }
consumers: { table: { assign: [prices-0], process: manual, commit: none, config: { auto.offset.reset: none } } }
timeline:
  - { send: shop, batches: [[[a, a1]], [[b, b1]], [[c, c1]], [[d, d1]], [[b, b2]], [[c, c2]]], gets: ok }
  - wait: 6s
  - { id: roll, send: shop, batches: [[[e, e1]]], gets: ok }    # starts a new segment, so the first can be compacted
  - wait: 5s
  - { id: seek, seek: table/1, to: 1 }
  - { poll: table/1, timeout: 5s }
  - { poll: table/1, timeout: 5s }                              # a fetch reads from only one segment
expect:
  - offsets(prices-0) == [0, 1, 2, 3, 4, 5] at roll
  - offsets(prices-0) == [0, 3, 4, 5, 6]
  - values(prices-0) == [a1, d1, b2, c2, e1]
  - log_end(prices-0) == 7
  - read(table) == [d1, b2, c2, e1]
  - exceptions(table) == 0
show:
  - values written (the letter is the key): values(prices-0) at roll
  - offsets before compaction: offsets(prices-0) at roll
  - offsets after one more record and compaction: offsets(prices-0)
  - records read after a seek() to offset 1: count(read(table))
ask:
  - question: >-
      A log has offsets 0 to 6. Compaction removes the records at offsets 1 and 2. A consumer then seeks to offset 1.
      What happens when it polls?
    until: roll
    answers:
      - poll() throws OffsetOutOfRangeException: exceptions(table, OffsetOutOfRangeException) > 0
      - it receives offsets 1 to 4, because the records were renumbered: offsets(prices-0) == [0, 1, 2, 3, 4]
      - it receives offsets 3 to 6:
          - offsets(prices-0) == [0, 3, 4, 5, 6]
          - read(table) == [d1, b2, c2, e1]
    overlooked: Compaction never changes an offset. A fetch at a removed offset starts at the next record that exists.
    next: Why does a topic with transactions have gaps in its offsets, even without compaction?
    next.answer: >-
      Each commit or abort writes a marker to every partition of the transaction. A marker uses one offset, but poll()
      never returns it. read_committed consumers also skip the offsets of aborted records.
plots: [values]
