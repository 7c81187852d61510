# Why does a full-speed benchmark report high latency although the brokers respond in milliseconds?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: benchmark latency, kafka-producer-perf-test, high p99 latency, Little's law, buffer.memory, queueing delay
# keywords: load test, saturation, record-queue-time, latency vs throughput
name: At full speed, produce latency equals buffer.memory divided by throughput
about: |
  The records wait in the producer. A producer that sends as fast as send() returns keeps its buffer full. By Little's
  law, each record then waits buffer.memory / throughput, however quickly the brokers respond. Four times the buffer
  gives four times the latency at the same throughput: here about 400 ms instead of 100 ms. At 2,000 records/s, a fifth
  of the maximum, latency is a few milliseconds. A broker handles one request per connection at a time, so more requests
  in flight hide only the client's round trip: two give over 75% of the throughput of five.
start: warm
duration: 20s
topics:
  t: { partitions: 1 }
producers:
  p: { topic: t, rate: max, count: 30000, value.size: 2000B, config: { acks: all, linger.ms: 0, batch.size: 16384, buffer.memory: 2097152 } }
variants:
  2-MiB: {}
  8-MiB: { producers.p.config: { buffer.memory: 8388608 } }
  8-MiB-2-in-flight: { producers.p.config: { buffer.memory: 8388608, max.in.flight.requests.per.connection: 2 } }
  fifth-of-the-speed: { producers.p.rate: 2000/s }
expect:
  - acked(p) == 30000
  - 2-MiB: latency(p, p50) between 0.0314 * last(acked(p)) and 0.0386 * last(acked(p))          # 1,049 of 30,000 fit
  - 8-MiB: latency(p, p50) between 0.126 * last(acked(p)) and 0.1544 * last(acked(p))
  - 8-MiB-2-in-flight: latency(p, p50) between 0.126 * last(acked(p)) and 0.1544 * last(acked(p))
  - fifth-of-the-speed: latency(p, p50) < 20ms
  - latency(p, append, p99) < 20ms
  - latency(p, replication, p99) < 20ms
  - 2-MiB: ["latency(p, p50) between 90ms and 115ms", throughput(p) between 9500/s and 10500/s]
  - 8-MiB: ["latency(p, p50) between 370ms and 450ms", throughput(p) between 9500/s and 10500/s]
  - 8-MiB-2-in-flight: throughput(p) between 7900/s and 9500/s
show:
  - throughput: throughput(p)
  - median produce latency: latency(p, p50)
plots: [latency-split]
ask:
  - question: >-
      A producer sends as fast as send() returns. You make buffer.memory four times as large. What happens to its
      produce latency?
    variant: 8-MiB
    answers:
      - it stays about the same: latency(p, p50) between 0.0314 * last(acked(p)) and 0.06 * last(acked(p))
      - it rises about fourfold: latency(p, p50) between 0.126 * last(acked(p)) and 0.1544 * last(acked(p))
      - it falls considerably: latency(p, p50) < 0.0314 * last(acked(p))
    overlooked: Such a producer keeps its buffer full. Each record waits until all earlier records have been sent.
    next: How would you measure the latency of the brokers?
    next.answer: >-
      Send at a fixed rate well below the maximum, so that the buffer stays almost empty. Here the latency at 2,000
      records/s is a few milliseconds. You can also read the producer metric request-latency-avg, which excludes the
      wait in the buffer.
labels: { p: producer }
