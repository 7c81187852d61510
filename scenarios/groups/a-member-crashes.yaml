# A consumer crashes and restarts 10 s later. Which consumers stop, and for how long?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: consumer restart, static membership, group.instance.id, eager vs cooperative, rebalance after crash
# keywords: session.timeout.ms, pod restart, OOM kill, stuck rebalance, KIP-345, KIP-848
name: A consumer restart stops an eager group; static membership avoids the rebalance
about: |
  The group coordinator removes a crashed member only after session.timeout.ms (45 s). The restarted consumer joins with
  a new member ID and starts a rebalance, which waits for the old session to expire. Eager members have already revoked
  all their partitions, so the whole group stops for about 33 s. Cooperative members keep consuming, and only the
  crashed member's partitions pause, for about 43 s. A static member (group.instance.id) gets its old assignment back
  without a rebalance. Its partitions pause only for the 10 s of the restart, and the other members are not affected.
  With the consumer protocol (KIP-848), the other members also keep consuming. The crashed member's partitions still
  wait for its session to expire, and then for a heartbeat of their new owner.
start: warm
duration: 75s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, process.poll: 50ms }
timeline:
  - { id: kill, at: 20s, crash: billing/3, for: 10s }
variants:
  eager: { consumers.billing.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.billing.config: { partition.assignment.strategy: cooperative-sticky } }
  static: { consumers.billing.static: true, consumers.billing.config: { partition.assignment.strategy: range } }
  kip-848: { consumers.billing.config: { group.protocol: consumer } }
expect:
  - eager: rebalance_pause(billing, orders-0) between 28s and 36s  # from the new JoinGroup to the old session timeout
  - cooperative: rebalance_pause(billing, orders-0) == 0s
  - cooperative: rebalance_pause(billing, orders-5) between 41s and 46s
  - static: rebalance_pause(billing, orders-5) between 10s and 10.5s
  - static: rebalances(billing) == 0
  - redelivered(billing) < 1100  # 5 s of the crashed member's traffic, plus its last poll
  - unread(billing) == 0
  - static: rebalance_pause(billing, orders-0) == 0s
  - kip-848: rebalance_pause(billing) between 40s and 51s after kill
  - kip-848: paused_partition_seconds(billing) between 80s and 105s after kill  # two partitions
  - kip-848: rebalances(billing) == 1 after kill
show:
  - pause after the crash, summed over all partitions: paused_partition_seconds(billing) after kill
plots: ownership
ask:
  - question: >-
      A group uses eager rebalancing. One of its three consumers crashes and restarts after 10 s. How long do the other
      two stop consuming?
    until: kill
    variant: eager
    answers:
      - not at all, because they keep their partitions: rebalance_pause(billing, orders-0) < 1s
      - about 10 s, until the consumer has restarted: rebalance_pause(billing, orders-0) between 8s and 15s
      - about 30 s, until the old session has expired: rebalance_pause(billing, orders-0) between 28s and 36s
    overlooked: The restarted consumer joins as a new member, and the rebalance waits for the old session to expire.
    next: What does group.instance.id change?
    next.answer: >-
      The restarted consumer gets its old assignment back without a rebalance, if it returns within session.timeout.ms.
      Its partitions pause only for the 10 s of the restart. The other two consumers are not affected.
