# One of ten consumers leaves the group. Why do the other nine stop, and for how long?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: stop-the-world rebalance, eager rebalancing, eager protocol, all partitions revoked, RangeAssignor
# keywords: heartbeat.interval.ms, rebalance duration, JoinGroup barrier, LeaveGroup
name: An eager rebalance stops all consumers until the last one has rejoined
about: |
  In an eager rebalance, all partitions are revoked, and no member consumes until every member has rejoined. A member
  learns of the rebalance from its next heartbeat, within heartbeat.interval.ms (3 s). Here the members send their
  heartbeats at almost the same time, so the other nine usually pause for less than 0.5 s. If the rebalance begins
  between their heartbeats, they wait up to 3 s for each other. The partitions of the leaving member wait for the last
  heartbeat, also up to 3 s. A busy member rejoins only at its next poll(), here after 14 s. The others pause from their
  next heartbeat until then, for 11 to 14 s.
start: warm
duration: 60s
topics:
  orders: { partitions: 20 }
producers:
  checkout: { topic: orders, rate: 40/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 10, config: { partition.assignment.strategy: range } }
timeline:
  - { id: nap, at: 29s, sleep: billing/1, for: 100ms }
  - { id: bye, at: 30s, leave: billing/10 }
variants:
  all-poll: {}
  one-is-busy: { timeline.nap.for: 15s }
expect:
  - rebalances(billing) == 1
  - reason(billing, 2) == leave
  - all-poll: rebalance_pause(billing) < 3.2s
  - one-is-busy: rebalance_pause(billing) between 10s and 17s
  - unread(billing) == 0
  - all-poll:
      - any:
          - rebalance_pause(billing, orders-8) < 0.5s
          # The rebalance begins between the heartbeats: this member rejoins at once, and another one 3 s later.
          - ["elapsed(bye, owner(billing, orders-8) == none) < 0.5s", "rebalance_pause(billing, orders-8) > 2.5s"]
  - one-is-busy: rebalance_pause(billing) between 13.5s and 14.5s
  - one-is-busy: rebalance_pause(billing, orders-8) > 10.9s    # 14 s minus one heartbeat, which can be 0.1 s late
ask:
  - question: One of ten consumers leaves while another is busy for 15 s. How long do the other consumers pause?
    until: bye
    variant: one-is-busy
    answers:
      - up to 3 s, one heartbeat interval: rebalance_pause(billing) between 1s and 5s
      - 11 to 14 s, until the next poll(): rebalance_pause(billing) between 10s and 17s
      - a few milliseconds, they keep their partitions: rebalance_pause(billing) < 1s
    overlooked: With the eager protocol, members revoke all their partitions and wait for the last member to rejoin.
    next: What does cooperative rebalancing change?
    next.answer: >-
      The remaining members keep their partitions and continue to consume during the rebalance. Only the partitions of
      the leaving member pause. They still wait until the busy member has rejoined.
show:
  - time until the last member rejoins: elapsed(bye, generation(billing) >= 2)
  - pause of a member that is not busy: rebalance_pause(billing, orders-8)
plots: ownership
