# R1.8: LogValidator and Cleaner. The leader applies the topic's codec, and compaction keeps the codec of a batch.
name: preloaded, compacted, transactional and reconfigured topics store compressed batches
duration: 40s
cluster: { config: { log.cleaner.backoff.ms: 1000 } }
topics:
  preloaded: { preload: { records: 10000, batch: 100 }, config: { compression.type: zstd } }
  compacted: { config: { cleanup.policy: compact, segment.ms: 5000, min.cleanable.dirty.ratio: 0.01 } }
  changed: {}
  atomic: { config: { compression.type: gzip } }
producers:
  keys: { topic: compacted, rate: 100/s, burst: 100, stop: 20s, key: uniform(500), config: { compression.type: zstd } }
  plain: { topic: changed, rate: 100/s, burst: 100 }
  txn: { topic: atomic, rate: 20/s, transaction: { every: 1s }, config: { transactional.id: x, compression.type: lz4 } }
consumers:
  java: { topics: [atomic], config: { auto.offset.reset: earliest, isolation.level: read_committed } }
  c: { topics: [preloaded], client: librdkafka }
  queue: { topics: [atomic], share: true }
timeline:
  - { at: 20.5s, expect: ["recompressed(plain) == 0"] }
  - { at: 20.5s, alter_config: changed, set: { compression.type: snappy } }
expect:
  - size(preloaded-0) between 230000 and 300000     # 1,086,100 B without compression
  - size(compacted-0) < 40000
  - recompressed(plain) == 19
  - recompressed(txn) == batches(txn)
  - cpu(java) > 0s
  - cpu(queue) > 0s
  - lost == 0
