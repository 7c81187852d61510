# Can I switch a group from eager to cooperative rebalancing with one rolling restart?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: migrate to cooperative rebalancing, change assignor, InconsistentGroupProtocolException
# keywords: INCONSISTENT_GROUP_PROTOCOL, partition.assignment.strategy, CooperativeStickyAssignor, RangeAssignor
name: Switching from the range assignor to cooperative-sticky takes two rolling restarts
about: |
  Not if the members list only an eager assignor. A group uses an assignor that all its members support. While a member
  with only range is in the group, the coordinator rejects a member with only cooperative-sticky
  (INCONSISTENT_GROUP_PROTOCOL), and that consumer fails. With one rolling restart, all members but the last fail. Use
  two. The first lists both assignors in partition.assignment.strategy, and the members still rebalance eagerly. The
  second removes range.
start: warm
duration: 90s
topics:
  orders: { partitions: 6 }
producers:
  checkout: { topic: orders, rate: 600/s, partition: round_robin }
consumers:
  billing: { topics: [orders], members: 3, process.poll: 50ms, config: { partition.assignment.strategy: range } }
timeline:
  - { id: first, at: 15s, restart: billing, one_by_one: true, down: 2s, between: 8s, config: { partition.assignment.strategy: [cooperative-sticky, range] } }
  - at: 50s
    expect:
      - two-restarts: members(billing) == 3
      - one-restart: [members(billing) == 1, not alive(billing/1), not alive(billing/2), alive(billing/3)]
  - { id: second, at: 50.1s, restart: billing, one_by_one: true, down: 2s, between: 8s, config: { partition.assignment.strategy: cooperative-sticky } }
variants:
  two-restarts: {}
  one-restart: { timeline.first.config: { partition.assignment.strategy: cooperative-sticky } }
expect:
  - two-restarts: exceptions(billing/1, InconsistentGroupProtocolException) == 0
  - one-restart: exceptions(billing/1, InconsistentGroupProtocolException) == 1
  - members(billing) == 3
  - unread(billing) == 0
plots:
  - "Members of the group: members(billing)"
  - "Joins rejected with InconsistentGroupProtocolException: exceptions(billing, InconsistentGroupProtocolException)"
ask:
  - question: >-
      Three consumers use the range assignor. You restart them one at a time with only cooperative-sticky. What happens
      to the first one?
    until: first
    variant: one-restart
    answers:
      - it is rejected, and the group keeps using range: exceptions(billing/1, InconsistentGroupProtocolException) == 1
      - it is accepted, and the group switches later: exceptions(billing/1, InconsistentGroupProtocolException) == 0
    overlooked: A group can use only an assignor that all its members support.
    next: How do you switch without downtime?
    next.answer: >-
      Use two rolling restarts. In the first, list both cooperative-sticky and range in partition.assignment.strategy,
      so that all members share an assignor. In the second, remove range.
show:
  - members left of 3 after the first rolling restart: members(billing) at 50s
  - errors of the first restarted member: exceptions(billing/1, InconsistentGroupProtocolException)
