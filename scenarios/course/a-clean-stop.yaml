# What happens when a member leaves?
# yaml-language-server: $schema=../scenario.schema.json
name: A member leaves
about: >-
  The rebalance starts at once. billing/1 learns of it with its next heartbeat, and resumes orders-1 at the committed
  offset.
step:
  idea: >-
    Each member sends a heartbeat to the group coordinator every 3 s, and learns of a rebalance from the response. A
    consumer that closes tells the coordinator that it leaves. A static member, which has a fixed group.instance.id,
    does not: it expects to come back after a restart.
  interview: >-
    A consumer that closes leaves the group, and its partitions move within seconds. Static membership avoids rebalances
    during restarts, but the partitions of a stopped member wait longer.
  try: with static members
  tried: >-
    The coordinator keeps orders-1 for billing/2, which does not come back. The partition moves after about 45 s.
ask:
  - question: >-
      billing/2 is an ordinary member and closes. The shop then writes c and d. How long does orders-1 have no consumer?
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
settle: 0s
topics: { orders: { assignment: [[1], [2]] } }
producers: { shop: { topic: orders } }
consumers:
  billing: { topics: [orders], commit: sync, members: 2, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, values: [a], partition: 0 }
  - { send: shop, values: [b], partition: 1 }
  - wait: 15s
  - { id: now, shutdown: billing/2 }
  - { send: shop, values: [c], partition: 0 }
  - { send: shop, values: [d], partition: 1 }
  - wait: 55s
