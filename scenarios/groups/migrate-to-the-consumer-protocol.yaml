# Can I move a running group to the new consumer protocol (KIP-848) without stopping it?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-848, online migration, group.protocol=consumer, upgrade to Kafka 4, mixed group, downgrade, rollback
# keywords: group.consumer.migration.policy, new consumer rebalance protocol
name: One rolling restart moves a group to the consumer protocol
about: |
  Yes.
duration: 110s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, process.poll: 50ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: upgrade, at: 15s, restart: billing, one_by_one: true, down: 2s, between: 12s, config: { group.protocol: consumer } }
  - at: 28s
    expect:
      - online: [protocol(billing) == consumer, members(billing) == 3]
  - { id: rollback, at: 65s, restart: billing, one_by_one: true, down: 2s, between: 12s, config: { group.protocol: classic } }
variants:
  online: {}
  disabled: { cluster.config.group.consumer.migration.policy: disabled }
expect:
  - protocol(billing) == classic
  - unread(billing) == 0
