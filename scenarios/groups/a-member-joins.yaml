# What happens to the running consumers when I add a consumer to the group?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: add a consumer, rebalance, eager vs cooperative, incremental cooperative rebalancing
# keywords: CooperativeStickyAssignor, scale out, heartbeat.interval.ms, revoked partitions, KIP-429, KIP-848
name: An eager rebalance pauses all partitions; a cooperative one pauses fewer, but needs a second round
about: |
  The group rebalances. Here a consumer needs 2 s in onPartitionsRevoked, for example to flush its state. Eager members
  revoke all their partitions, so all six pause for those 2 s, although only one moves. If the join falls between their
  heartbeats, some wait up to 3 s more. A cooperative rebalance revokes only the partition that moves. Its old owner is
  in the listener for 2 s, which also pauses the partition that it keeps. The other two members keep consuming. The cost
  is a second round, which assigns the revoked partition one heartbeat.interval.ms (3 s) after the first. That partition
  usually pauses for longer than in the eager rebalance, and a few of its records can be redelivered. Static membership
  changes nothing for a new member. The consumer protocol (KIP-848) also revokes only one partition, and pauses two. The
  new member gets its partition with a heartbeat, up to 5 s after the listener.
start: warm
duration: 30s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 300/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, on.revoked: 2s }
timeline:
  - { id: newcomer, at: 10s, join: billing }
variants:
  eager: { consumers.billing.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.billing.config: { partition.assignment.strategy: cooperative-sticky } }
  static: { consumers.billing.static: true, consumers.billing.config: { partition.assignment.strategy: range } }
  kip-848: { consumers.billing.config: { group.protocol: consumer } }
expect:
  - eager: [rebalances(billing) == 1, "moved(billing, 2) == 1"]
  - eager: rebalance_pause(billing) between 2s and 5.2s  # the listener, and up to one heartbeat interval
  - eager: paused_partition_seconds(billing) >= 12s  # six partitions
  - cooperative: [rebalances(billing) == 2, "moved(billing, 3) == 1", "rebalance_pause(billing, orders-0) == 0s"]
  - cooperative: rebalance_pause(billing) between 2.7s and 3.5s
  - cooperative: paused_partition_seconds(billing) between 4.7s and 5.5s  # and 2 s for the one that stays
  - static: [rebalances(billing) == 1, paused_partition_seconds(billing) >= 12s]
  - kip-848: [rebalances(billing) == 1 after newcomer, redelivered(billing) == 0]
  - kip-848: paused_partition_seconds(billing) between 4s and 9.2s after newcomer  # twice 2 s, and up to 5 s
  - redelivered(billing) < 150
  - unread(billing) == 0
show:
  - longest pause of a partition: rebalance_pause(billing) after newcomer
  - pause after the join, summed over all partitions: paused_partition_seconds(billing) after newcomer
plots: ownership
ask:
  - question: >-
      Three consumers read six partitions, and each needs 2 s in onPartitionsRevoked. A fourth consumer joins. An eager
      rebalance pauses all six partitions for at least 2 s. Which partitions does a cooperative rebalance revoke, and
      how long do they pause?
    until: newcomer
    variant: cooperative
    answers:
      - only the one that moves, for about 3 s:
          - moved(billing, 3) == 1
          - rebalance_pause(billing) between 2.7s and 3.5s
          - paused_partition_seconds(billing) between 4.7s and 5.5s
      - only the one that moves, for a few milliseconds: paused_partition_seconds(billing) < 1s
      - all six, once in each of two rounds: rebalance_pause(billing, orders-0) > 0s
    overlooked: >-
      The first round revokes only the partition that moves. The second assigns it, one heartbeat later. The old owner's
      other partition pauses during the listener.
    next: When is a cooperative rebalance better than an eager one?
    next.answer: >-
      A cooperative rebalance is better when a rebalance listener or a member is slow, because the other members keep
      consuming. If all members rejoin at once and have fast listeners, an eager rebalance can pause for less than 1 s.
      The second round of a cooperative rebalance still takes about 3 s.
