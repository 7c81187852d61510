# yaml-language-server: $schema=../scenario.schema.json
name: The producer sends fewer keyless records to a frozen broker
about: |
  Broker 2 is frozen. The adaptive partitioner rarely chooses its partitions, because their queues are long. With
  partitioner.availability.timeout.ms=500, it does not choose them at all after that time.
duration: 6s
cluster: { brokers: 3 }
topics:
  t: { assignment: [[1], [2], [3], [1], [2], [3]] }
producers:
  p: { topic: t, rate: 500/s, value.size: 100B, config: { acks: 1, linger.ms: 5, batch.size: 1024 } }
timeline:
  - { id: pause, at: 2s, freeze: broker 2 }
  - { id: window, after: pause, delay: 0.5s, note: from here to the end the shares are counted }
variants:
  on: {}
  avail500: { producers.p.config: { partitioner.availability.timeout.ms: 500 } }
expect:
  - on: partition_share(p, t-1) < 12% after window
  - on: partition_share(p, t-4) < 12% after window
  - avail500: partition_share(p, t-1) < 2% after window
  - avail500: partition_share(p, t-4) < 2% after window
  - lost(p) == 0
