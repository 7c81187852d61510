name: the three partitioners of records without a key
# P-54, P-57. Each batch holds one record, and 16 KiB hold about 96 of these batches.
duration: 6s
topics: { t: { partitions: 3 } }
producers:
  p: { topic: t, rate: 100/s, value.size: 100B, start: 1s }
variants:
  round-robin: { kafka: 2.3, producers.p.config.linger.ms: 45 }
  sticky: { kafka: 3.2 }
  sticky-with-linger: { kafka: 3.2, producers.p.config.linger.ms: 45 }
  uniform: { kafka: 3.3 }
expect:
  - acked(p) == sent(p)
  - round-robin: ["runs(p, max) == 1", "partition_share(p, t-0) between 33% and 34%"]
  - sticky: runs(p, p50) == 1
  - sticky-with-linger: ["runs(p, p50) == 5", "batch_records(p, p50) == 5"]
  - uniform: runs(p, p50) > 90
