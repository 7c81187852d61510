# P-22: CompressionRatioEstimator and MemoryRecordsBuilder.hasRoomFor. Kafka's classes put 82 records into an
# uncompressed batch. With zstd they put 78 into the first, 104 into the 50th, 154 into the 100th and later about 295.
name: the estimate of the compression ratio decides when a batch is full
duration: 30s
cluster: { brokers: 1, controllers: 1 }
topics: { t: { replication.factor: 1 } }
producers:
  p: { topic: t, rate: 2000/s, value.size: 188B, config: { compression.type: zstd, linger.ms: 1000 } }
timeline:
  - { when: batches(p) == 1, expect: ["batch_records(p, max) == 78"] }
  - { when: batches(p) == 50, expect: ["batch_records(p, max) between 102 and 106"] }
  - { when: batches(p) == 100, expect: ["batch_records(p, max) between 151 and 157"] }
expect:
  - batch_records(p, mean) between 236 and 354 after 20s
  - batch_records(p, max) - batch_records(p, p10) > 40 after 20s     # the estimate keeps rising and falling
  - batch_bytes(p, max) <= 16384
  - batch_splits(p) == 0
