# What happens when a member leaves?
# yaml-language-server: $schema=../scenario.schema.json
name: A member leaves
about: >-
  close() tells the coordinator that the member leaves, so the rebalance starts at once. The member "billing/1" learns
  of it from its next heartbeat, which it sends every 3 s (heartbeat.interval.ms). It resumes orders-1 at the committed
  offset.
step:
  idea: >-
    Each member regularly sends the group coordinator a heartbeat, a request that says that the member is alive. An
    application stops its consumer cleanly with close(). A static member has a fixed name (group.instance.id), so the
    coordinator recognizes it after a restart. The members here are not static.
  interview: >-
    A consumer that closes leaves the group, and its partitions move within seconds. Static members avoid rebalances
    during restarts, but the partitions of a stopped member wait longer.
  try: with static members
  tried: >-
    A static member does not leave the group when it closes. The coordinator keeps orders-1 for "billing/2", which does
    not come back. The partition moves after about 45 s.
ask:
  - question: >-
      The member "billing/2" closes. The producer "shop" then writes c and d. How long does orders-1 have no consumer?
    until: now
    variant: original
    answers:
      - not at all: rebalance_pause(billing, orders-1) == 0s
      - up to about 3 s: rebalance_pause(billing, orders-1) between 1ms and 3.5s
      - about 45 s: rebalance_pause(billing, orders-1) > 40s
variants:
  original: {}
  changed:
    consumers.billing.static: true
expect:
  - original:
      - rebalance_pause(billing, orders-1) between 1ms and 3.5s
      - delivered(billing/1) == 3
  - changed:
      - rebalance_pause(billing, orders-1) between 41s and 49s
show:
  - pause of orders-1: rebalance_pause(billing, orders-1)
start: warm
settle: 0s
topics: { orders: { assignment: [[1], [2]] } }
producers: { shop: { topic: orders } }
consumers:
  billing: { topics: [orders], commit: sync, members: 2 }
timeline:
  - { send: shop, values: [a], partition: 0 }
  - { send: shop, values: [b], partition: 1 }
  - wait: 1s
  - { id: now, shutdown: billing/2 }
  - { send: shop, values: [c], partition: 0 }
  - { send: shop, values: [d], partition: 1 }
  - wait: 55s
