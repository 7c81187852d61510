# A consumer joins while another is busy with a record for 30 s. Does the rebalance wait for the busy one?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: slow rebalance, long rebalance, rebalance timeout, busy consumer, PreparingRebalance, eager vs cooperative
# keywords: JoinGroup, stop the world, duplicates after rebalance, KIP-848
name: A classic rebalance waits for the slowest member, and an eager group stops until then
about: |
  In the classic protocol it does. A member rejoins only inside poll(), so the rebalance completes when the last member
  has polled. Eager members have revoked their partitions and consume nothing until then, here for almost 30 s.
  Cooperative members keep consuming, but they cannot commit while they wait for the rebalance. A partition that then
  moves to another member is redelivered from its last committed offset, here almost 3,000 records. Static membership
  does not help, because the busy member has not left the group. The consumer protocol (KIP-848) has no such barrier.
  The new member waits only if its partition comes from the busy member. The other members keep consuming and
  committing, and nothing is redelivered.
start: warm
duration: 65s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, process.poll: 50ms }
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
  - kip-848: [rebalance_pause(billing) < 5.2s after busy, redelivered(billing) == 0]
  - kip-848: paused_partition_seconds(billing) < 5.2s after busy  # only the partition that moves
show:
  - pause after the join, summed over all partitions: paused_partition_seconds(billing) after busy
plots: ownership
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
    next.answer: >-
      The other members keep consuming, but the rebalance still waits for the busy member. They cannot commit during
      that wait. A partition that then moves is redelivered from its last committed offset, here almost 3,000 records.
