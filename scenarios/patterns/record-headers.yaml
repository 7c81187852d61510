# What are record headers for, and what do they cost?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: record headers, message headers, metadata, tracing, traceparent, correlation id, dead letter headers
# keywords: original offset, retry count, exception header
name: Headers carry metadata beside the key and value, and each record pays for their keys and values
about: |
  A header is a key and a value, such as a trace ID. Brokers do not use headers for partitioning or compaction. Each
  record stores each header's key, value and two lengths, so a traceparent header of 55 B adds 68 B: a batch of one
  100 B record grows from 170 B to 238 B. Error handlers also use headers. The record in the dead letter topic keeps its
  key and value, and its headers tell where it came from, how often it failed, and with which exception.
start: warm
duration: 10s
topics:
  orders: {}
  orders-dlt: {}
producers:
  plain: { topic: orders, rate: 10/s, value.size: 100B }
  traced: { topic: orders, rate: 10/s, value.size: 100B, headers: { traceparent: 55B } }
consumers:
  billing:
    topics: [orders]
    on.failure: { fail.offsets: { orders-0: 20 }, retries: 2, then: dead_letter(orders-dlt) }
expect:
  - batch_bytes(plain, mode) == 170
  - batch_bytes(traced, mode) == 238
  - error_headers(orders-dlt-0) == [[orders-0, 20, 3, ListenerExecutionFailedException]]
ask:
  - question: >-
      A batch with one 100 B record has 170 B. How large is it with a header `traceparent` whose value has 55 B?
    answers:
      - 170 B, because headers are not stored in the log: batch_bytes(traced, mode) == 170
      - 225 B, because only the value counts: batch_bytes(traced, mode) == 225
      - 238 B, because each record also stores the key and two lengths: batch_bytes(traced, mode) == 238
    overlooked: >-
      Kafka has no dictionary of header keys. Each record repeats them, and only compression removes that cost.
    next: How much of that cost remains with zstd and large batches?
    next.answer: >-
      Only a part remains. The header key is the same in every record, so it compresses to almost nothing. A random
      trace ID differs in each record, and its random bytes cannot be compressed away.
show:
  - batch size without headers: batch_bytes(plain, mode)
  - batch size with traceparent: batch_bytes(traced, mode)
  - origin, offset, attempts, error: error_headers(orders-dlt-0)
plots: [values]
