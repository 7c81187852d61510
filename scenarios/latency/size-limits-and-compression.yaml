# My 2 MB record compresses to 0.4 MB. Why do I still get RecordTooLargeException?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: RecordTooLargeException, max.request.size, max.message.bytes, compressed or uncompressed size
# keywords: recompression, topic compression.type, broker CPU, large messages
name: max.request.size counts the uncompressed record, and max.message.bytes counts the batch as sent and as stored
about: |
  send() compares the uncompressed record with max.request.size (1 MiB), so it rejects each 2 MB record before the codec
  runs. With a higher max.request.size, the broker receives a batch of 0.4 MB, which fits max.message.bytes (1 MiB). If
  the topic has its own compression.type, the leader rewrites each batch and checks the size again. With gzip that
  takes about 50 ms of an I/O thread per batch. With `uncompressed` the batch has 2 MB again, and the leader rejects it.
start: warm
duration: 10s
topics:
  documents: { config: { compression.type: producer } }
producers:
  app:
    topic: documents
    rate: 1/s
    value.size: 2MB
    payload: json
    config: { compression.type: zstd, max.request.size: 5000000 }
variants:
  default-limit: { producers.app.config.max.request.size: 1048576 }
  raised-limit: {}
  topic-gzip: { topics.documents.config.compression.type: gzip }
  topic-uncompressed: { topics.documents.config.compression.type: uncompressed }
expect:
  - default-limit: [failed(app) == 10, batches(app) == 0]
  - raised-limit: [acked(app) == 10, "batch_bytes(app, max) between 400KB and 450KB", recompressed(app) == 0]
  - topic-gzip: [acked(app) == 10, recompressed(app) == 10, "latency(app, append, mean) between 45ms and 55ms"]
  - topic-uncompressed: [failed(app) == 10, "errors(app, MESSAGE_TOO_LARGE) == 10"]
ask:
  - question: A producer with zstd and default limits sends a 2 MB record that compresses to 0.4 MB. What happens?
    variant: default-limit
    answers:
      - the broker stores it, because 0.4 MB fits all limits: acked(app) == 10
      - the broker rejects it: errors(app, MESSAGE_TOO_LARGE) > 0
      - the producer rejects it and sends nothing: batches(app) == 0
    overlooked: send() checks max.request.size before the record is compressed.
    next: Which setting of the topic makes the record fail again after you raise max.request.size?
    next.answer: >-
      compression.type=uncompressed makes it fail. The leader decompresses the batch to 2 MB, which exceeds
      max.message.bytes (about 1 MiB by default). It rejects the batch with MESSAGE_TOO_LARGE.
show:
  - 2 MB records acknowledged: acked(app)
  - rejected by the producer (max.request.size): failed(app) - errors(app, MESSAGE_TOO_LARGE)
  - rejected by the broker (max.message.bytes): errors(app, MESSAGE_TOO_LARGE)
  - batches that the leader rewrote: recompressed(app)
  - time in the leader's I/O thread: latency(app, append, mean)
plots: [values]
