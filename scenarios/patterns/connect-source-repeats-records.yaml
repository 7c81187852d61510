# A Kafka Connect worker crashes. Why does its source connector write records a second time?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: Kafka Connect, source connector, offset.flush.interval.ms, source offsets, connector duplicates
# keywords: exactly.once.source.support, worker crash
name: A source connector repeats the records since it last stored its source offset
about: |
  A source task writes records at once, but the worker stores their source offset only every offset.flush.interval.ms
  (60 s). After a crash, the task reads the source again from the stored offset. Here it copies 10 rows a second and
  crashes 45 s after a flush, so about 450 rows are written twice. An interval of 10 s repeats fewer. With
  exactly.once.source.support=enabled and a connector that supports it, a distributed worker writes records and offsets
  in one transaction, so read_committed consumers see each row once. This lesson models the source as a topic, and the
  task as a pipeline that commits after one interval's rows. It leaves out the wait of up to 5 min for a crashed worker.
duration: 240s
topics:
  table: { replication.factor: 1, preload: { records: 1500, batch: 100 } }
  rows: { assignment: [[2, 3, 1]] }
pipelines:
  connector:
    from: [table]
    to: rows
    process: 100ms
    consumer.config: { auto.offset.reset: earliest, max.poll.records: 600, session.timeout.ms: 6s, heartbeat.interval.ms: 1s }
timeline:
  - wait: log_end(rows-0) >= 1050
  - { id: dies, crash: connector, for: 2s }
variants:
  flush-60s: {}
  flush-10s: { pipelines.connector.consumer.config.max.poll.records: 100 }
  exactly-once: { pipelines.connector: { delivery: transactional, transaction: { every: 100 records } } }
expect:
  - effects(connector, missing) == 0
  - flush-60s: effects(connector, twice) between 440 and 460
  - flush-10s: effects(connector, twice) between 40 and 60
  - exactly-once: effects(connector, twice) == 0
show:
  - rows written twice: effects(connector, twice)
plots: [effects]
ask:
  - question: >-
      A source connector copies 10 rows a second, and its worker stores the source offset every 60 s. The worker crashes
      45 s after it has stored one. What does the topic contain in the end?
    variant: flush-60s
    answers:
      - each row once: effects(connector, once) == 1500
      - about 450 rows twice: effects(connector, twice) between 440 and 460
      - about 450 rows not at all: effects(connector, missing) > 0
    overlooked: The task resumes at the stored source offset, not at the last record that it wrote.
    next: Where does a distributed worker store source offsets?
    next.answer: It stores them in a compacted Kafka topic, which offset.storage.topic names.
