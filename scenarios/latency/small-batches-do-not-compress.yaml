# I turned on compression. Why is my topic almost as large as before?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: compression ratio, small batches, linger.ms, compression has no effect, encrypted payload, random data
name: Kafka compresses each batch by itself, so a batch of one record gains almost nothing
about: |
  A codec removes repetition, and most repetition is between records, such as the field names in JSON. At 100 records
  per second and a linger.ms of 5 ms, each batch holds one record and keeps about 85% of its size. With a linger.ms of
  500 ms, a batch holds about 50 records and shrinks to 25%. Many partitions with keyed records also make batches small.
  Encrypted or already compressed values have no repetition, so no batch size helps them.
start: warm
duration: 10s
topics:
  events: {}
producers:
  app: { topic: events, rate: 100/s, value.size: 200B, payload: json, config: { compression.type: zstd } }
variants:
  linger-5ms: {}
  linger-500ms: { producers.app.config.linger.ms: 500 }
  encrypted: { producers.app.config.linger.ms: 500, producers.app.payload: random }
expect:
  - linger-5ms: ["batch_records(app, mode) == 1", compression_ratio(app) between 80% and 90%]
  - linger-500ms: ["batch_records(app, mode) >= 50", compression_ratio(app) between 23% and 27%]
  - encrypted: compression_ratio(app) > 98%
ask:
  - question: >-
      A producer sends 100 JSON records of 200 B per second, with zstd and the default linger.ms of 5 ms. How large are
      the batches compared with uncompressed ones?
    variant: linger-5ms
    answers:
      - about a quarter, as for a JSON file: compression_ratio(app) < 35%
      - about half: compression_ratio(app) between 35% and 70%
      - more than 80%: compression_ratio(app) > 80%
    overlooked: The codec sees one batch at a time. Records arrive 10 ms apart, so each batch holds only one record.
    next: What does a higher linger.ms cost?
    next.answer: >-
      A higher linger.ms adds latency. With 500 ms, a record waits up to 500 ms for its batch, and about half of that on
      average. A producer crash also loses more unsent records.
show:
  - records per batch: batch_records(app, mean)
  - compressed size: compression_ratio(app)
  - bytes sent: produced_bytes(app)
plots:
  - Sent to the broker: produced_bytes(app)
  - latency-cdf
