# The eager variant of scenarios/groups/rolling-deploy.yaml. The group and its timeline are those of all releases.
name: Ten consumers of an eager group restart one after the other
duration: 170s
topics:
  orders: { partitions: 20 }
producers:
  checkout: { topic: orders, rate: 40/s, partition: round_robin, config: { linger.ms: 300 } }
consumers:
  billing:
    topics: [orders]
    members: 10
    process.poll: 50ms
    config: { auto.offset.reset: earliest, partition.assignment.strategy: range }
timeline:
  - { at: 20s, restart: billing, one_by_one: true, down: 5s, between: 10s }
