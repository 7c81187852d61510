# Can I store consumer offsets in my own database instead of committing them to Kafka?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: store offsets outside Kafka, external offset storage, offsets in database, manual offset management, seek
# keywords: assign, custom offset store, atomic offset and result
name: An offset stored in the same transaction as the result always matches the result
about: |
  Yes. The consumer writes the results and the offset in one database transaction, so the two match after any crash. It
  commits nothing to Kafka. After a restart it calls seek() with the offset from the database, and no record is
  redelivered. The other consumer in this lesson auto-commits to Kafka every 5 s. It receives all records since its last
  commit again.
duration: 60s
topics: { orders: { assignment: [[1, 2, 3]], preload: { records: 5000, spacing: 1ms, batch: 50 } } }
consumers:
  database: { assign: [orders-0], process: manual, commit: none, config: { auto.offset.reset: earliest, max.poll.records: 100 } }
  kafka: { topics: [orders], process: 20ms, config: { auto.offset.reset: earliest, max.poll.records: 100 } }
timeline:
  - { poll: database/1, timeout: 5s }
  - { poll: database/1, timeout: 5s }
  - { note: one database transaction stores 200 results and offset 200 }
  - { wait: delivered(kafka) >= 500, within: 40s }
  - { id: kill, crash: [database, kafka] }
  - { wait: 5s }
  - { start: kill }
  - { seek: database/1, to: 200 }
  - { poll: database/1, timeout: 5s }
expect:
  - delivered(database) == 300
  - redelivered(database) == 0
  - skipped(database) == 0
  - redelivered(kafka) between 100 and 500
show:
  - records redelivered after a crash, offset in the database: redelivered(database)
  - records redelivered after a crash, offset committed to Kafka: redelivered(kafka)
plots: [values]
ask:
  - question: >-
      A consumer writes its results and its offset in one database transaction and commits nothing to Kafka. It crashes
      and restarts from the stored offset. Which records are redelivered?
    until: kill
    answers:
      - none of the processed records: redelivered(database) == 0
      - all of the processed records: redelivered(database) == 200
      - the records of the last poll: redelivered(database) == 100
    overlooked: A consumer can seek to any offset. A commit to Kafka is only one way to store the position.
    next: What if the result is an email?
    next.answer: >-
      An email cannot be part of the database transaction, so a crash can repeat or omit it. Write the email to an
      outbox table in that transaction. Then send it with an idempotency key that the mail service checks.
