# What happens when a member joins?
# yaml-language-server: $schema=../scenario.schema.json
name: A member joins
about: >-
  By default a rebalance is eager: each member revokes all its partitions and then joins again. The busy member joins
  only with its next poll(), and the whole group waits for it. The alternative is a cooperative rebalance, which revokes
  only the partitions that move and assigns them in a second round.
step:
  idea: >-
    One broker is the group coordinator, which tracks the members of a group. When a member joins or leaves, it starts a
    rebalance: all members join again, and the partitions are assigned again. A partition that a member must release is
    revoked. It pauses until it is assigned again.
  interview: >-
    A join starts a rebalance. An eager rebalance stops the whole group until its slowest member has rejoined. A
    cooperative rebalance pauses only the partitions that move, but it needs a second round. Since Kafka 4.0, the
    setting group.protocol=consumer also pauses only the partitions that move.
  try: with a cooperative rebalance
  tried: >-
    The group still waits for the busy member, but orders-0 does not pause. Only orders-2 is revoked, at the end of the
    first round. It then waits about 3 s for a second round, which assigns it to the new member.
ask:
  - question: >-
      The member "billing/2" needs 10 s for the record a. Meanwhile a third member joins and will get orders-2. The
      member "billing/1" will keep orders-0. How long does orders-0 pause?
    until: now
    variant: original
    answers:
      - not at all: rebalance_pause(billing, orders-0) == 0s
      - a few milliseconds: rebalance_pause(billing, orders-0) between 1ms and 1s
      - several seconds: rebalance_pause(billing, orders-0) > 5s
variants:
  original: {}
  changed:
    consumers.billing.config.partition.assignment.strategy: cooperative-sticky
expect:
  - owners(billing) == [billing/1, billing/2, billing/1] at 1s
  - owners(billing) == [billing/1, billing/2, billing/3]
  - elapsed(now, count(assignment(billing/3)) == 1) > 9.5s
  - original:
      - rebalance_pause(billing, orders-0) between 6.5s and 10s
      - rebalance_pause(billing, orders-2) between 6.5s and 10s
      - rebalances(billing) == 1
  - changed:
      - rebalance_pause(billing, orders-0) == 0s
      - rebalance_pause(billing, orders-1) == 0s
      - rebalance_pause(billing, orders-2) between 2.5s and 3.5s
      - rebalances(billing) == 2
plots: ownership
show:
  - pause of orders-0, which stays: rebalance_pause(billing, orders-0)
  - pause of orders-2, which moves: rebalance_pause(billing, orders-2)
start: warm
settle: 0s
topics: { orders: { assignment: [[1], [2], [3]] } }
producers: { shop: { topic: orders } }
consumers:
  billing:
    topics: [orders]
    commit: sync
    members: 2
    # The sticky assignor is eager, like the default one. It moves the same partition as cooperative-sticky.
    config: { partition.assignment.strategy: sticky }
timeline:
  - wait: 1s
  - { slow: billing/2, process: 10s }
  - { send: shop, values: [a], partition: 1 }
  - wait: 100ms
  - { id: now, join: billing }
  - wait: 20s
