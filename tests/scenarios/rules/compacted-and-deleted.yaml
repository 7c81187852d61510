name: old segments of a compacted topic go with the cleaner's rounds, every 15 s, not with the retention task
# LogCleaner.cleanFilthiestLog ends with deletableLogs(); LogManager.cleanupLogs leaves compacted logs out.
cluster: { brokers: 1, controllers: 1 }
topics: { t: { partitions: 1, replication.factor: 1, config: { cleanup.policy: "compact,delete", retention.ms: 5000, internal.segment.bytes: 300, min.cleanable.dirty.ratio: 0.99 } } }
producers: { w: { topic: t, config: { enable.idempotence: false } } }
timeline:
  - send: w
    batches: [[[a, 1]], [[b, 1]], [[c, 1]], [[d, 1]], [[e, 1]], [[f, 1]], [[g, 1]], [[h, 1]], [[i, 1]]]
  - { wait: 21s }
expect:
  - log_start(t-0) == 9       # Kafka: within 5 s + 15 s; log.retention.check.interval.ms is 5 min
