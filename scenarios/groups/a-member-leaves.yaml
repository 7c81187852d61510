# One of three consumers shuts down gracefully. When do the others take over its partitions?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: graceful shutdown, LeaveGroup, consumer close, scale down, remove a consumer, static membership drawback
# keywords: group.instance.id, session.timeout.ms, partition takeover, KIP-848
name: A closed consumer's partitions move at the next heartbeat, a static member's after 45 s
about: |
  close() sends a LeaveGroup request. The other members learn of the rebalance from their next heartbeat, within
  heartbeat.interval.ms (3 s), and take over the free partitions. A static member (group.instance.id) sends no
  LeaveGroup, because it is expected to return. Its partitions are not consumed until session.timeout.ms (45 s) has
  expired. With the consumer protocol (KIP-848), the member leaves with a last heartbeat. With the default uniform
  assignor, the others revoke nothing and get the free partitions with their next heartbeat, within 5 s.
start: warm
duration: 72s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, process.poll: 50ms }
timeline:
  - { id: goodbye, at: 20s, leave: billing/3 }
variants:
  eager: { consumers.billing.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.billing.config: { partition.assignment.strategy: cooperative-sticky } }
  static: { consumers.billing.static: true, consumers.billing.config: { partition.assignment.strategy: range } }
  kip-848: { consumers.billing.config: { group.protocol: consumer } }
expect:
  - eager: rebalance_pause(billing, orders-5) < 3.5s
  - cooperative: rebalance_pause(billing, orders-5) < 3.5s
  - cooperative: rebalance_pause(billing, orders-0) == 0s
  - static: rebalance_pause(billing, orders-5) between 42s and 48.5s
  - rebalances(billing) == 1 after goodbye
  - members(billing) == 2
  - unread(billing) == 0
  - kip-848: rebalance_pause(billing) < 5.2s after goodbye
  - kip-848: callbacks(billing/1, revoked) unchanged after goodbye
  - kip-848: redelivered(billing) == 0
show:
  - pause after the shutdown, summed over all partitions: paused_partition_seconds(billing) after goodbye
plots: ownership
ask:
  - question: A static member of a group is shut down permanently. When does another member take over its partitions?
    until: goodbye
    variant: static
    answers:
      - never, because they stay assigned to it: rebalances(billing) == 0
      - within 3 s, at the next heartbeat: rebalance_pause(billing, orders-5) < 3.5s
      - after about 45 s, at the session timeout: rebalance_pause(billing, orders-5) between 42s and 48.5s
    overlooked: A static member sends no LeaveGroup request, because it is expected to return.
    next: When is static membership worth this delay?
    next.answer: >-
      Static membership pays off when consumers usually return within session.timeout.ms, as in a rolling restart. It
      also pays off when moving a partition is expensive, for example because of a large cache or state store.
