# What happens when a member joins?
# yaml-language-server: $schema=../scenario.schema.json
name: A member joins
about: >-
  The first member releases both partitions and then gets orders-0 back. The pause lasts until the slowest member has
  rejoined. Here that is quick; with real Kafka it often takes up to a few seconds.
step:
  idea: >-
    One broker is the group coordinator, which tracks the members. When they change, it starts a rebalance that assigns
    the partitions again. A partition that a member must release is revoked. By default the rebalance is eager: all
    partitions are revoked first. A cooperative rebalance revokes only those that move.
  interview: >-
    A join starts a rebalance. An eager rebalance stops the whole group until every member has rejoined. A cooperative
    rebalance, and the consumer protocol of Kafka 4.0 (group.protocol=consumer), pause only the partitions that move.
  try: with a cooperative rebalance
  tried: >-
    The partition that stays does not pause. The one that moves waits about 3 s for a second round. This pays off in a
    large or busy group, where an eager rebalance stops all partitions for seconds.
ask:
  - question: >-
      A second member joins and will take over orders-1. Which partitions pause during the eager rebalance?
    until: now
    variant: original
    answers:
      - none: rebalance_pause(billing) == 0s
      - only orders-1: rebalance_pause(billing) - rebalance_pause(billing, orders-0) > 1s
      - both: rebalance_pause(billing, orders-0) > 0s
variants:
  original: {}
  changed:
    consumers.billing.config.partition.assignment.strategy: cooperative-sticky
expect:
  - original:
      - rebalance_pause(billing, orders-0) > 0s
      - rebalance_pause(billing, orders-1) > 0s
      - owners(billing) == [billing/1, billing/2]
  - changed:
      - rebalance_pause(billing, orders-0) == 0s
      - rebalance_pause(billing, orders-1) between 2.5s and 3.5s
show:
  - pause of orders-0: rebalance_pause(billing, orders-0)
  - pause of orders-1: rebalance_pause(billing, orders-1)
settle: 0s
topics: { orders: { assignment: [[1], [2]] } }
producers: { shop: { topic: orders } }
consumers:
  billing: { topics: [orders], commit: sync, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, values: [a], partition: 0 }
  - { send: shop, values: [b], partition: 1 }
  - wait: 10s
  - { id: now, join: billing }
  - wait: 10s
  - { send: shop, values: [c], partition: 0 }
  - { send: shop, values: [d], partition: 1 }
  - wait: 1s
