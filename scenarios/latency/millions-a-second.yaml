# Can three Kafka brokers really handle millions of messages per second?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: millions of messages per second, maximum throughput, cluster throughput, messages per second
# keywords: high throughput, benchmark, capacity planning, scalability, small messages
name: Three brokers accept millions of small records per second in large batches
about: |
  Yes, if the records are small and the batches are large. Three producers send 100-byte records as fast as they can,
  with batch.size=131072 and acks=all. Each writes to a partition with three replicas and a different leader. In this
  simulation each producer reaches about a million records/s. Real throughput depends on the hardware. With one record
  per request, a producer reaches only 1,000 to 4,000 records/s (see the lesson batches-make-it-fast).
start: warm
duration: 20s
settle: 0s
topics:
  a: { assignment: [[1, 2, 3]] }
  b: { assignment: [[2, 3, 1]] }
  c: { assignment: [[3, 1, 2]] }
producers:
  pa: { topic: a, rate: max, count: 1000000, value.size: 100B, config: { batch.size: 131072, linger.ms: 5 } }
  pb: { topic: b, rate: max, count: 1000000, value.size: 100B, config: { batch.size: 131072, linger.ms: 5 } }
  pc: { topic: c, rate: max, count: 1000000, value.size: 100B, config: { batch.size: 131072, linger.ms: 5 } }
expect:
  - acked() == 3000000
  - throughput(pa) > 340000/s
  - throughput(pb) > 340000/s
  - throughput(pc) > 340000/s
  - throughput(pa) between 900000/s and 1200000/s
  - throughput(pb) between 900000/s and 1200000/s
  - throughput(pc) between 900000/s and 1200000/s
  - batch_records(pa, p50) > 1000
show:
  - records/s to broker 1: throughput(pa)
  - records/s to broker 2: throughput(pb)
  - records/s to broker 3: throughput(pc)
  - median records per batch: batch_records(pa, p50)
plots:
  - Records acknowledged by three brokers: acked()
labels: { pa: producer to topic a, pb: producer to topic b, pc: producer to topic c }
ask:
  - question: >-
      Three producers send 100-byte records in batches of 128 KiB as fast as they can. Each writes to a different
      leader, with three replicas and acks=all. What throughput does one producer reach?
    answers:
      - fewer than 20,000 records/s: throughput(pa) < 20000/s
      - 20,000 to 100,000 records/s: throughput(pa) between 20000/s and 100000/s
      - more than 100,000 records/s: throughput(pa) > 100000/s
    overlooked: A batch of 128 KiB holds more than a thousand of these records.
    next: What limits the throughput with records of 10 KB?
    next.answer: >-
      The limit is bytes per second, not records. A batch holds only 13 such records, and at most five requests are in
      flight, so each producer reaches about 12,000 records/s here. With larger batches, the network or the disks become
      the limit.
