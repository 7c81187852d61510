# The set-up of scenarios/museum/F08-a-new-group-waits.yaml as it was recorded, with a cold start.
name: A new group delays its first rebalance so that all members join at once
duration: 30s
topics:
  orders: { partitions: 5 }
producers:
  checkout: { topic: orders, rate: 100/s }
consumers:
  billing: { topics: [orders], members: { 1: { start: 0s }, 2: { start: 2s }, 3: { start: 4s }, 4: { start: 6s }, 5: { start: 8s } }, config: { auto.offset.reset: earliest } }
timeline:
  - { id: formed, wait: state(billing) == Stable }
variants:
  as-it-is: {}
  without-delay: { cluster.config.group.initial.rebalance.delay.ms: 0 }
expect:
  - as-it-is: [rebalances(billing) == 0, generation(billing) == 1, time(state(billing) == Stable) between 12s and 12.5s]
  - without-delay: [rebalances(billing) between 2 and 4, time(state(billing) == Stable) < 1s]
  - members(billing) == 5
