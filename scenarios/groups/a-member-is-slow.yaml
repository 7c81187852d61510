# A consumer joins while another is busy with a record for 30 s. Does the rebalance wait for the busy one?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: slow rebalance, long rebalance, rebalance timeout, busy consumer, PreparingRebalance, eager vs cooperative
# keywords: JoinGroup, stop the world, duplicates after rebalance
name: A rebalance waits for the slowest member; only cooperative members keep consuming
about: |
  Yes. A member rejoins only inside poll(), so the rebalance completes when the last member has polled. Eager members
  have revoked their partitions and consume nothing until then, here for almost 30 s. Cooperative members keep
  consuming, but they cannot commit while they wait for the rebalance. A partition that then moves to another member is
  redelivered from its last committed offset, here almost 3,000 records. Static membership does not help, because the
  busy member has not left the group.
duration: 80s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, process.poll: 50ms, config: { auto.offset.reset: earliest } }
timeline:
  - { id: busy, at: 20s, sleep: billing/2, for: 30s }
  - { after: busy, delay: 1s, join: billing }
variants:
  eager: { consumers.billing.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.billing.config: { partition.assignment.strategy: cooperative-sticky } }
  static: { consumers.billing.static: true, consumers.billing.config: { partition.assignment.strategy: range } }
  kip-848: { consumers.billing.config: { group.protocol: consumer } }
expect:
  - eager: rebalance_pause(billing, orders-0) between 25s and 29.5s
  - eager: redelivered(billing) == 0
  - static: rebalance_pause(billing, orders-0) between 25s and 29.5s
  - cooperative: rebalance_pause(billing, orders-0) == 0s
  - cooperative: redelivered(billing) between 2000 and 3500
  - unread(billing) == 0
ask:
  - question: >-
      A group uses eager rebalancing. One of its three consumers is busy with a record for 30 s, and a fourth consumer
      joins. What do the other two do?
    until: busy
    variant: eager
    answers:
      - they pause for one heartbeat interval: rebalance_pause(billing, orders-0) between 1s and 10s
      - they pause until the busy one polls: rebalance_pause(billing, orders-0) between 25s and 29.5s
      - they keep consuming their partitions: rebalance_pause(billing, orders-0) < 1s
    overlooked: A rebalance completes when the last member has polled. Eager members revoke all partitions first.
    next: What changes with cooperative rebalancing?
