# A traffic burst exceeds what the producer's network link can carry. When does send() block or fail?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: backpressure, buffer.memory, max.block.ms, send() blocks, BufferExhaustedException, traffic spike, burst
# keywords: producer buffer full, TimeoutException, failed to allocate memory
name: A burst fills buffer.memory, then send() blocks, and after max.block.ms it fails
about: |
  Unsent records wait in the producer's buffer (buffer.memory). Here the producer sends twice the link's bandwidth for
  5 s, and the link also stalls for 3 s. A 64 MiB buffer holds the whole backlog of about 8 MB, so latency rises but
  send() does not block. A 2 MiB buffer fills up, and send() blocks (backpressure). The wait then moves into the
  application, and the produce latency of later records does not include it. If send() blocks for max.block.ms, it fails
  with BufferExhaustedException, a TimeoutException, and that record is never sent.
start: warm
duration: 40s
topics:
  t: { partitions: 1 }
producers:
  p:
    topic: t
    rate: [{ for: 10s, rate: 100/s }, { for: 5s, rate: 2000/s }, { for: 25s, rate: 100/s }]
    value.size: 1000B
    config: { acks: all, buffer.memory: 67108864, max.block.ms: 60000 }
timeline:
  - { at: 0s, degrade: p, to: all brokers, bandwidth: 1MB/s }
  - { id: stall, at: 12s, cut: p, from: all brokers, for: 3s }
variants:
  large-buffer: {}
  small-buffer: { producers.p.config: { buffer.memory: 2097152 } }
  impatient: { producers.p.config: { buffer.memory: 2097152, max.block.ms: 500 } }
expect:
  - large-buffer: ["blocked(p, max) < 100ms", "latency(p, max) > 5s", failed(p) == 0]
  - small-buffer: ["blocked(p, max) between 1s and 5s", "latency(p, max) < 6s", failed(p) == 0]
  - impatient: ["blocked(p, max) between 500ms and 510ms", "exceptions(p, TimeoutException) > 0"]
  - lost(p) == 0
  - large-buffer: max(indeterminate(p)) between 7500 and 8700  # the backlog, in records of 1,000 bytes
ask:
  - question: >-
      A producer sends twice as much as its link can carry, and then the link stalls for 3 s. buffer.memory is 2 MiB.
      What does the application notice?
    until: stall
    variant: small-buffer
    answers:
      - send() returns as quickly as before: blocked(p, max) < 100ms
      - send() blocks for several seconds:
          - blocked(p, max) between 1s and 5s
          - failed(p) == 0
      - send() fails with a TimeoutException: failed(p) > 0
    overlooked: send() returns immediately only while the buffer has free space.
    next: Where do the records wait with a buffer of 64 MiB?
    next.answer: >-
      The records wait in the producer's buffer, which holds the whole backlog of about 8 MB. send() does not block, but
      the produce latency rises to more than 5 s. A producer crash would lose those records.
show:
  - longest time that send() blocks: blocked(p, max)
  - max produce latency: latency(p, max)
  - failed records: failed(p)
labels: { p: producer }
