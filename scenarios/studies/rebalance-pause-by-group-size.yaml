# How long do partitions pause when a consumer joins a group, by group size and protocol?
# yaml-language-server: $schema=../scenario.schema.json
name: A consumer joins a group that reads 64 partitions
start: warm
duration: 28s
topics:
  orders: { partitions: 64, replication.factor: 1 }
producers:
  checkout: { topic: orders, rate: 64/s, partition: round_robin }
consumers:
  # A member rejoins or revokes only in poll(), and each poll() with records takes about a second to process.
  billing: { topics: [orders], members: 4, process.poll: "uniform(500ms, 1500ms)" }
timeline:
  - { id: newcomer, at: 15s, join: billing }
variants:
  eager: { consumers.billing.config.partition.assignment.strategy: range }
  cooperative: { consumers.billing.config.partition.assignment.strategy: cooperative-sticky }
  kip-848: { consumers.billing.config.group.protocol: consumer }
show:
  - Total pause of all partitions: paused_partition_seconds(billing) after newcomer
  - Longest pause of a partition: rebalance_pause(billing) after newcomer
  - Rebalances: rebalances(billing) after newcomer
sweep:
  vary:
    consumers.billing.members: [1, 2, 4, 7, 8, 16, 32]
  seeds: 1..20
