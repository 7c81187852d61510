name: a dirty ratio that is never reached, and max.compaction.lag.ms; min.compaction.lag.ms holds a younger segment back
# LogCleanerManager: needCompactionNow where the first batch of a dirty segment is older than the lag; the first too young segment ends the cleanable part.
cluster: { brokers: 1, controllers: 1, config: { log.cleaner.backoff.ms: 500 } }
topics:
  max: { partitions: 1, replication.factor: 1, config: { cleanup.policy: compact, internal.segment.bytes: 300, min.cleanable.dirty.ratio: 1, max.compaction.lag.ms: 8000 } }
  min: { partitions: 1, replication.factor: 1, config: { cleanup.policy: compact, internal.segment.bytes: 300, min.cleanable.dirty.ratio: 0.01, min.compaction.lag.ms: 8000 } }
producers: { a: { topic: max, config: { enable.idempotence: false } }, b: { topic: min, config: { enable.idempotence: false } } }
timeline:
  - { send: a, batches: [[[k, v1]], [[k, v2]], [[k, v3]], [[k, v4]], [[k, v5]]] }
  - { send: b, batches: [[[k, v1]], [[k, v2]], [[k, v3]], [[k, v4]], [[k, v5]]] }
  - { wait: 5s }
  - { send: b, batches: [[[k, v6]], [[k, v7]], [[k, v8]], [[k, v9]], [[k, v10]]] }
  - { wait: 1s }
  - expect: [ "values(max-0) == [v1, v2, v3, v4, v5]", "first_dirty(min-0) == 0" ]
  - { wait: 3.5s }
  - expect: [ "first_dirty(min-0) == 4" ]
  - { wait: 6s }
expect:
  - first_dirty(min-0) == 8
  - first_dirty(max-0) == 4
  - values(max-0) == [v4, v5]
