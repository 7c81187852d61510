name: a power plant whose brokers were told to copy in larger pieces
duration: 40s
cluster:
  brokers: 3
  config: { replica.fetch.min.bytes: 100000 }
topics:
  turbines: { partitions: 3, config: { min.insync.replicas: 2 } }
  canteen: { partitions: 1 }
producers:
  sensors: { topic: turbines, rate: 200/s, value.size: 100B, config: { acks: all, linger.ms: 5 } }
  cook: { topic: canteen, rate: 2/s, config: { acks: 1 } }
consumers:
  control-room: { topics: [turbines], members: 3, config: { auto.offset.reset: earliest } }
timeline:
  - { id: disk, at: 15s, slow_disk: broker 2, by: 2x, for: 5s }
expect:
  - latency(sensors, p99) < 100ms
