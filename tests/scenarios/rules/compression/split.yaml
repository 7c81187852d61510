# P-22, P-23: RecordAccumulator.splitAndReenqueue. Kafka's classes made a batch of 265 random records and 53,926 B with
# the estimate for JSON, and split it into batches of 74, 74, 74 and 43 records. The size of that batch depends on
# where the estimate is in its cycle. Kafka's batch was below its mean of 295 records, so the payload changes here just
# after the estimate has risen.
name: a payload that stops compressing makes one batch too large, and the split resets the estimate
duration: 28.5s
cluster: { brokers: 1, controllers: 1 }
topics: { t: { replication.factor: 1, config: { max.message.bytes: 20000 } } }
producers:
  p:
    topic: t
    rate: 2000/s
    value.size: 200B
    payload: json then random at 28.1s
    config: { compression.type: zstd, linger.ms: 1000 }
expect:
  - batch_bytes(p, max) between 43141 and 64711
  - batch_splits(p) between 1 and 2
  - batch_records(p, mode) == 74 after 28.3s
  - failed(p) == 0
  - reordered(p) == 0
  - retries(p) == 0
