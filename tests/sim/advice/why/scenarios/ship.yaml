name: a ship reports by satellite, each message at once
duration: 60s
cluster: { brokers: 3 }
topics:
  positions: { partitions: 1 }
  menu: { partitions: 1 }
producers:
  bridge: { topic: positions, rate: 25/s, value.size: 200B, config: { batch.size: 1, linger.ms: 0 } }
  galley: { topic: menu, rate: 1/s }
consumers:
  shipowner: { topics: [positions], config: { auto.offset.reset: earliest } }
timeline:
  - { id: satellite, at: 0s, degrade: [bridge, galley], latency: +150ms }
expect:
  - latency(bridge, p99) < 2s
