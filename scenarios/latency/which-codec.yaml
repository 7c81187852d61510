# Which compression.type should I use: gzip, snappy, lz4 or zstd?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: compression, compression.type, codec, gzip, snappy, lz4, zstd, compression ratio, CPU, network bandwidth
name: zstd compresses as well as gzip in a fraction of the CPU time, and lz4 and snappy are the cheapest
about: |
  A producer sends 10 MB of JSON in batches of about 200 records. gzip and zstd shrink the batches to 22% of their size.
  gzip takes 250 ms of the producer's CPU time for that, and zstd takes 70 ms. snappy and lz4 take less than 30 ms, and
  leave 36%. The brokers store and replicate the compressed batches, and the consumer decompresses them. The saving
  therefore applies to the network and the disks. zstd is a good default, and lz4 suits producers with little CPU time.
start: warm
duration: 5s
topics:
  events: {}
producers:
  app:
    topic: events
    rate: 10000/s
    value.size: 200B
    payload: json
    config: { compression.type: none, linger.ms: 20, batch.size: 65536 }
consumers:
  analytics: { topics: [events] }
variants:
  none: {}
  gzip: { producers.app.config.compression.type: gzip }
  snappy: { producers.app.config.compression.type: snappy }
  lz4: { producers.app.config.compression.type: lz4 }
  zstd: { producers.app.config.compression.type: zstd }
expect:
  - none: [produced_bytes(app) > 10MB, cpu(app) == 0s]
  - gzip: [compression_ratio(app) between 21% and 24%, cpu(app) between 240ms and 260ms]
  - snappy: [compression_ratio(app) between 35% and 38%, cpu(app) < 25ms]
  - lz4: [compression_ratio(app) between 35% and 38%, cpu(app) < 30ms]
  - zstd: [compression_ratio(app) between 21% and 24%, cpu(app) between 65ms and 80ms]
ask:
  - question: >-
      gzip shrinks these JSON batches to 22% of their size, and takes 250 ms of the producer's CPU time. What does zstd
      do?
    variant: zstd
    answers:
      - it is faster, but its batches are much larger: compression_ratio(app) > 30%
      - it reaches the same size in a third of the time: cpu(app) between 50ms and 100ms
      - it takes even more CPU time: cpu(app) > 250ms
    overlooked: A better compression ratio does not always cost more CPU time. zstd is a newer algorithm than gzip.
    next: What remains of the saving if the values are encrypted (payload random)?
    next.answer: >-
      Almost nothing remains. Encrypted values have no repetition, so the zstd batches keep about 99% of their size
      here, and the producer still spends CPU time. To save space, compress the values before you encrypt them.
show:
  - bytes sent: produced_bytes(app)
  - compressed size: compression_ratio(app)
  - CPU time of the producer: cpu(app)
  - CPU time of the consumer: cpu(analytics)
plots:
  - Sent to the broker: produced_bytes(app)
  - CPU time of the producer: cpu(app)
