# yaml-language-server: $schema=../scenario.schema.json
name: when send() blocks, and for how long
about: |
  An unknown topic is created with one replica. An unknown partition number blocks send() for max.block.ms. Without a
  reachable broker, four batches fill the buffer. Each send() then blocks for 4 s, until the queued batches fail at
  delivery.timeout.ms and free their memory.
# The recording also sent to an invalid topic name and got InvalidTopicException. A scenario cannot have such a name.
duration: 150s
cluster: { brokers: 3, controllers: 1, config: { auto.create.topics.enable: true } }   # Kafka's default
topics:
  one: { assignment: [[1, 2, 3]] }
  full: { assignment: [[1, 2, 3]] }
producers:
  creates: { topic: fresh, config: { linger.ms: 0 } }
  seventh: { topic: one, partition: 7, config: { linger.ms: 0, max.block.ms: 8000 } }
  patient: { topic: one, partition: 7, config: { linger.ms: 0 } }
  stuffed: { topic: full, count: 121, value.size: 1000B, config: { linger.ms: 0, buffer.memory: 65536, max.block.ms: 4000, request.timeout.ms: 5000, delivery.timeout.ms: 10000 } }
  alone: { topic: nowhere, start: manual, config: { linger.ms: 0, max.block.ms: 5000 } }
timeline:
  - { send: creates, values: [hello], gets: ok }
  - expect: count(replicas(fresh-0)) == 1
  - { id: seven, send: seventh, values: [x], gets: TimeoutException }
  - { id: wait-long, send: patient, values: [x], gets: TimeoutException }
  # The recorded producer was connected before the network partition: each of its first four records had its own batch.
  - { send: stuffed, records: 1, gets: ok }
  - { cut: all brokers, from: [stuffed, alone] }
  - { id: fill, rate: stuffed, to: 50/s }
  - { start: alone }
  - { send: alone, values: [x], gets: TimeoutException }
  # Not recorded: the reader rejects a partition that never exists, so it is added after all recorded steps.
  - { at: 149s, add_partitions: one, to: 8 }
expect:
  - elapsed(seven, exceptions(seventh, TimeoutException) == 1) between 8s and 8.1s
  - elapsed(wait-long, exceptions(patient, TimeoutException) == 1) between 60s and 60.1s
  - blocked(alone, max) between 5s and 5.1s
  - elapsed(fill, exceptions(stuffed, BufferExhaustedException) == 1) between 4s and 4.3s       # the fifth record, 0.08 s after the first
  - elapsed(fill, exceptions(stuffed, BufferExhaustedException) == 2) between 8s and 8.3s
  - elapsed(fill, exceptions(stuffed, BufferExhaustedException) == 3) between 14s and 14.3s   # recorded: 14.07 s
  - elapsed(fill, exceptions(stuffed, BufferExhaustedException) == 4) between 18s and 18.3s   # recorded: 18.07 s
  # The count of TimeoutException includes its subclass BufferExhaustedException. The difference is the expired records.
  - elapsed(fill, exceptions(stuffed, TimeoutException) - exceptions(stuffed, BufferExhaustedException) >= 1) between 10s and 10.2s
  - blocked(stuffed, max) between 4s and 4.1s
  - exceptions(stuffed, BufferExhaustedException) == 4
  - exceptions(stuffed, TimeoutException) - exceptions(stuffed, BufferExhaustedException) == 116
