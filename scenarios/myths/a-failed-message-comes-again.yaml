# If I do not commit a message that failed, does Kafka deliver it again?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: uncommitted message, not committing offset, nack, negative acknowledgement, redelivery, seek
# keywords: automatic retry, position vs committed offset, failed message skipped
name: Not committing a failed record does not make Kafka redeliver it
about: |
  No, not while the consumer keeps running. poll() continues from the consumer's in-memory position, not from the
  committed offset. Record `bad` fails and is not committed, but the next poll() still returns `c`. Committing `c` also
  commits every offset before it, so `bad` is not redelivered after a restart either. It is lost without an error. To
  retry a record, seek() back to its offset or send it to a retry topic before you continue.
duration: 40s
topics: { orders: { partitions: 1 } }
producers: { shop: { topic: orders } }
consumers:
  naive: { topics: [orders], process: manual, commit: none, config: { max.poll.records: 1, auto.offset.reset: earliest } }
  careful: { topics: [orders], process: manual, commit: none, config: { max.poll.records: 1, auto.offset.reset: earliest } }
timeline:
  - { at: 1s, send: shop, values: [a, bad, c] }
  - { at: 5s, poll: [naive/1, careful/1], timeout: 5s }
  - { at: 11s, commit: [naive/1, careful/1] }
  - { at: 12s, poll: [naive/1, careful/1] }
  - { id: failed, at: 13s, note: both consumers fail to process record `bad` and do not commit it }
  - { at: 14s, seek: careful/1, to: 1 }
  - { at: 15s, poll: [naive/1, careful/1] }
  - { at: 16s, commit: naive/1 }
  - { at: 16.5s, poll: naive/1, timeout: 100ms }
  - { id: again, at: 17s, shutdown: naive/1, for: 3s }
  - { at: 26s, poll: naive/1, timeout: 5s }
expect:
  - read(naive) == [a, bad, c]
  - committed(naive, orders-0) == 3
  - read(careful) == [a, bad, bad]
show:
  - records read without seek() (bad fails and is skipped): read(naive)
  - records read with seek() (bad fails and is retried): read(careful)
ask:
  - question: >-
      Record bad fails, so consumer naive does not commit it. The consumer polls again, commits the result and restarts.
      Which records has it read in total?
    until: failed
    answers:
      - a, bad, c: read(naive) == [a, bad, c]
      - a, bad, bad, c: read(naive) == [a, bad, bad, c]
      - a, bad, c, bad: read(naive) == [a, bad, c, bad]
    overlooked: poll() continues from the consumer's position, and a commit covers all earlier offsets.
    next: What are three ways to process the failed record again?
    next.answer: >-
      The consumer can retry the record in place before it continues. It can seek() back to the record's offset, so that
      poll() returns it again. Or it can send the record to a retry topic and then commit.
plots: [values]
