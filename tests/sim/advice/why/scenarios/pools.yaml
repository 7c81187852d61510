name: the city's swimming pools, and a quiet hour used for maintenance
about: Each pool reports water and chlorine. While the racks get new switches the topic is told to be content with one copy.
duration: 60s
cluster: { brokers: 3, racks: [cellar, attic, annex] }
topics:
  water: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  tickets: { partitions: 3, config: { min.insync.replicas: 2 } }
producers:
  pools: { topic: water, rate: 100/s, value.size: 80B }
  desk: { topic: tickets, rate: 20/s, stop: 12s }
consumers:
  alarms: { topics: [water], members: 1, process: 1ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: relax, at: 10s, alter_config: water, set: { min.insync.replicas: 1 } }
  - { id: switches, at: 15s, shutdown: [broker 2, broker 3], for: 25s }
  - { id: fuse, at: 28s, power_loss: broker 1, for: 6s }
expect:
  - lost(pools) == 0
