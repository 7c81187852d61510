# P-22, P-10: MemoryRecordsBuilder and DefaultRecord. The bounds are 17 % around the sizes that Kafka wrote.
name: the sizes of compressed batches and of headers
duration: 3s
cluster: { brokers: 1, controllers: 1 }
topics: { t: { replication.factor: 1 } }
producers:
  one: { topic: t, rate: 1/s, value.size: 188B, config: { compression.type: zstd } }
  ten: { topic: t, rate: 1/s, burst: 10, value.size: 188B, config: { compression.type: zstd } }
  thousand: { topic: t, rate: 1/s, burst: 1000, value.size: 188B, config: { compression.type: zstd, batch.size: 500000 } }
  noise: { topic: t, rate: 1/s, value.size: 200B, payload: random, config: { compression.type: lz4 } }
  own: { topic: t, rate: 1/s, value.size: 500KB, payload: 4x, config: { compression.type: gzip } }
  plain: { topic: t, rate: 1/s }
  traced: { topic: t, rate: 1/s, headers: { traceparent: 55B } }
  c-noise: { topic: t, rate: 1/s, value.size: 200B, payload: random, client: librdkafka, config: { compression.codec: lz4 } }
  c-full: { topic: t, rate: 1/s, burst: 1000, value.size: 188B, client: librdkafka, config: { compression.type: zstd, batch.size: 16384 } }
expect:
  - batch_bytes(one, max) between 200 and 282
  - batch_bytes(ten, mode) between 658 and 928
  - batch_bytes(thousand, max) between 40443 and 57009
  - batch_bytes(noise, max) == 285
  - compression_ratio(own) between 25% and 25.2%
  - batch_bytes(plain, max) == 170
  - batch_bytes(traced, max) == 238
  - batch_bytes(c-noise, max) == 270      # librdkafka discards a result that is larger
  - batch_records(c-full, max) <= 82      # its batch.size counts uncompressed bytes
  - compression_ratio(c-full) < 30%
