# linger.ms is 5 s and my application waits for each send. Why does it send only one record every 5 s?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: linger.ms, synchronous send, send().get(), slow producer, no batching, sync vs async send
# keywords: linger.ms vs batch.size, blocking on the future, await each send
name: A synchronous send waits the full linger.ms and produces a batch of one record
about: |
  The producer sends a batch when it is full (batch.size) or when linger.ms has passed. An application that waits for
  each acknowledgement, as with send().get(), never adds a second record to the batch. It sends one record per linger.ms
  plus one round trip, so ten records take 50 s. Fifty such threads on one producer share each batch. Asynchronous sends
  fill batches, and full batches are sent immediately. Only the last, partial batch waits for linger.ms.
start: warm
cluster: { brokers: 1, controllers: 1 }
topics:
  t: { partitions: 1, replication.factor: 1 }
  u: { partitions: 1, replication.factor: 1 }
producers:
  five: { topic: t, rate: await(1), count: 10, config: { linger.ms: 5000 } }
  half: { topic: t, rate: await(1), count: 10, config: { linger.ms: 500 } }
  fifty: { topic: t, rate: await(50), count: 500, config: { linger.ms: 500 } }
  flood: { topic: u, config: { linger.ms: 500 } }
timeline:
  - { id: burst, at: 1s, send: flood, records: 1000 }
  - { wait: acked(five) == 10 }
expect:
  - batch_records(five, max) == 1
  - last(acked(five)) between 50s and 50.2s
  - last(acked(half)) between 5s and 5.2s
  - batch_records(fifty, min) == 50
  - batches(fifty) == 10
  - last(acked(fifty)) between 5s and 5.2s
  - latency(five, mean) between 5s and 5.02s
  - elapsed(burst, acked(flood) > 800) < 100ms
  - elapsed(burst, acked(flood) == 1000) between 500ms and 600ms
  - batch_bytes(flood, max) between 16000 and 16384
labels:
  five: one record at a time with linger.ms=5000
  half: one record at a time with linger.ms=500
  fifty: 50 records at a time with linger.ms=500
ask:
  - question: >-
      linger.ms is 5 s. An application sends ten records and waits for each acknowledgement before the next send. How
      long does that take?
    answers:
      - milliseconds, because there is nothing else to send: last(acked(five)) < 1s
      - 5 s, because the records share one batch: last(acked(five)) between 4s and 6s
      - 50 s, because each record has its own batch: last(acked(five)) between 50s and 50.2s
    overlooked: >-
      A batch is sent when it is full or when linger.ms has passed. The waiting application never adds a second record.
    next: What changes if fifty such threads share one producer?
    next.answer: >-
      The fifty threads share each batch, so the producer sends 50 records per linger.ms instead of one. The throughput
      is fifty times as high. Each thread still waits about linger.ms for each record, unless the batch fills first.
show:
  - time for 10 synchronous sends, linger.ms=5000: last(acked(five))
  - time for 10 synchronous sends, linger.ms=500: last(acked(half))
  - time for 10 in each of 50 threads, linger.ms=500: last(acked(fifty))
  - time for 1,000 asynchronous sends, linger.ms=500: elapsed(burst, acked(flood) == 1000)
  - records per batch, synchronous sends: batch_records(half, max)
  - records per batch, asynchronous sends: batch_records(flood, max)
plots:
  - Synchronous sends completed, linger.ms=5000: acked(five)
  - Synchronous sends completed, linger.ms=500: acked(half)
