# What happens to the running consumers when I add a consumer to the group?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: add a consumer, rebalance, eager vs cooperative, incremental cooperative rebalancing
# keywords: CooperativeStickyAssignor, scale out, heartbeat.interval.ms, revoked partitions, KIP-429, KIP-848
name: Adding a consumer pauses all partitions briefly (eager) or some for 3 s (cooperative)
about: |
  The group rebalances. Eager members revoke all their partitions. Here their heartbeats are aligned, so they rejoin
  together and get the new assignment in less than a second. One busy member would delay them all. A cooperative
  rebalance has two rounds. The first revokes only the partitions that move, and all others are still consumed. The
  second assigns them to the new member, one heartbeat.interval.ms (3 s) later. The old owner does not commit the
  records that it polled from them in the first round, so these are redelivered. Static membership changes nothing for a
  new member. With the consumer protocol (KIP-848), too, only the partitions that move pause. The old owner revokes them
  at its next heartbeat, and the new member gets them at its own next heartbeat, up to 5 s later. Auto-commit commits
  them before they are revoked, so nothing is redelivered.
start: warm
duration: 32s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin, config: { linger.ms: 50 } }
consumers:
  billing: { topics: [orders], members: 2, process.poll: 50ms }
timeline:
  - { id: newcomer, at: 19.8s, join: billing }
variants:
  eager: { consumers.billing.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.billing.config: { partition.assignment.strategy: cooperative-sticky } }
  static: { consumers.billing.static: true, consumers.billing.config: { partition.assignment.strategy: range } }
  kip-848: { consumers.billing.config: { group.protocol: consumer } }
expect:
  - eager: rebalance_pause(billing) < 1s
  - eager: rebalances(billing) == 1
  - eager: moved(billing, 2) == 3
  - cooperative: rebalance_pause(billing) between 2.7s and 3.5s
  - cooperative: rebalance_pause(billing, orders-0) == 0s
  - cooperative: rebalances(billing) == 2
  - cooperative: moved(billing, 3) == 2
  - redelivered(billing) < 150
  - unread(billing) == 0
  - static: [rebalances(billing) == 1, rebalance_pause(billing) < 1s]
  - kip-848: rebalance_pause(billing) < 5.2s after newcomer
  - kip-848: [rebalances(billing) == 1 after newcomer, "moved(billing, 4) == 2", redelivered(billing) == 0]
  - kip-848: elapsed(newcomer, count(assignment(billing/3)) == 2) between 4.9s and 10.3s  # one or two heartbeats
show:
  - pause after the join, summed over all partitions: paused_partition_seconds(billing) after newcomer
plots: ownership
ask:
  - question: A third consumer joins a cooperative group. How long are the partitions that move to it paused?
    until: newcomer
    variant: cooperative
    answers:
      - about 3 s, one heartbeat interval: rebalance_pause(billing) between 2.7s and 3.5s
      - about 45 s, one session timeout: rebalance_pause(billing) > 40s
      - a few milliseconds, one round trip: rebalance_pause(billing) < 1s
    overlooked: The first round revokes the partitions. The second round assigns them, one heartbeat interval later.
    next: What does a new consumer cost an eager group?
    next.answer: >-
      Every member revokes all its partitions, so the whole group pauses until all members have rejoined. Here that
      takes less than a second, because the heartbeats are aligned. One busy member would delay the whole group.
