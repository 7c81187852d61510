# How long does the producer's buffer last during a broker outage, and what happens when it is full?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: buffer.memory, max.block.ms, BufferExhaustedException, send() blocks, producer buffer full
# keywords: failed to allocate memory, buffer sizing, producer backpressure, record accumulator, broker outage
name: In an outage at 1 MB/s, the default buffer.memory is full after 33 s, and then send() blocks
about: |
  At 1 MB/s, the default buffer.memory of 32 MiB lasts about half a minute. Then the producer applies backpressure:
  send() blocks the application thread. After max.block.ms (60 s), the call fails with BufferExhaustedException, a kind
  of TimeoutException, and that record is never sent. Here the only replica is down for 100 s. To survive the whole
  outage, the buffer must hold the rate times the duration, here a little over 100 MB. delivery.timeout.ms must also be
  longer than the outage.
start: warm
duration: 3min
topics:
  orders: { assignment: [[1]] }
producers:
  checkout: { topic: orders, rate: 1000/s, value.size: 1000B, config: { acks: all } }
timeline:
  - { id: kill, at: 10s, crash: broker 1, for: 100s }
variants:
  default: {}
  large-buffer: { producers.checkout.config.buffer.memory: 134217728 }
expect:
  - default: ["blocked(checkout, max) between 59.9s and 60.1s", "exceptions(checkout, TimeoutException) > 0"]
  - large-buffer: ["blocked(checkout, max) < 100ms", failed(checkout) == 0]
  - lost(checkout) == 0
  - default: first(failed(checkout)) between 99s and 106s     # crash at 10 s + about 33 s of buffer + max.block.ms
show:
  - time until the buffer is full: elapsed(kill, not_taken(checkout) > 0)
  - longest time that send() blocks: blocked(checkout, max)
ask:
  - question: >-
      The only replica of a partition is down for 100 s. An application sends 1 MB/s with default settings. What does it
      notice?
    until: kill
    variant: default
    answers:
      - nothing, the producer buffers all records: "blocked(checkout, max) < 1s"
      - send() blocks for 100 s and then continues: "blocked(checkout, max) > 90s"
      - send() blocks for 60 s and then fails:
          - "blocked(checkout, max) between 59s and 61s"
          - exceptions(checkout, TimeoutException) > 0
    overlooked: The buffer holds 32 MiB, and max.block.ms limits how long send() waits for free space.
    next: How large must the buffer be for this outage, and which other setting must cover it?
    next.answer: >-
      buffer.memory must hold the rate times the duration, here a little over 100 MB, so 128 MiB is enough.
      delivery.timeout.ms (2 min by default) must also be longer than the outage. Otherwise the buffered records expire.
