# What happens when a member crashes?
# yaml-language-server: $schema=../scenario.schema.json
name: A member crashes
about: >-
  The coordinator waits for the session timeout, which is 45 s without a heartbeat (session.timeout.ms). Then
  "billing/1" takes over orders-1 and receives d. Another limit applies to a consumer that is alive: it loses its
  partitions if it does not call poll() for 5 min (max.poll.interval.ms). A lower max.poll.records shortens the work
  between two calls.
step:
  idea: >-
    A crashed consumer cannot call close(), so it does not tell the group coordinator that it leaves. Its partitions
    have no consumer until the coordinator removes it from the group. Here all timeouts have their default values.
  interview: >-
    After a crash, the partitions of that member pause for about the session timeout, 45 s by default. A shorter timeout
    speeds this up, but it also removes healthy members that pause briefly.
  try: with session.timeout.ms=10000, which is 10 s
  tried: >-
    The partition pauses for about 10 s.
ask:
  - question: >-
      The member "billing/2" crashes. The producer "shop" then writes c and d. How long does orders-1 have no consumer?
    until: now
    variant: original
    answers:
      - up to about 3 s: rebalance_pause(billing, orders-1) < 4s
      - about 45 s: rebalance_pause(billing, orders-1) between 41s and 49s
      - about 5 min: rebalance_pause(billing, orders-1) > 1min
variants:
  original: {}
  changed:
    consumers.billing.config.session.timeout.ms: 10000
expect:
  - original:
      - rebalance_pause(billing, orders-1) between 41s and 49s
      - delivered(billing/1) == 3
  - changed:
      - rebalance_pause(billing, orders-1) between 6s and 14s
plots: ownership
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
  - { id: now, crash: billing/2 }
  - { send: shop, values: [c], partition: 0 }
  - { send: shop, values: [d], partition: 1 }
  - wait: 55s
