# What happens when a member crashes?
# yaml-language-server: $schema=../scenario.schema.json
name: A member crashes
about: >-
  The coordinator waits for the session timeout. Then billing/1 takes over orders-1 at the committed offset and receives
  d.
step:
  idea: >-
    A crashed consumer sends no message that it leaves. The group coordinator removes it after the session timeout,
    which is 45 s without a heartbeat. A consumer that is alive but does not call poll() for max.poll.interval.ms (5
    min) also loses its partitions.
  interview: >-
    After a crash, the partitions of that member pause for about the session timeout, 45 s by default. A shorter timeout
    speeds this up, but it also removes healthy members during short stalls.
  try: with a session timeout of 10 s
  tried: >-
    The partition pauses for about 10 s.
ask:
  - question: >-
      billing/2 crashes, and the shop then writes c and d. How long does orders-1 have no consumer?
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
  - { id: now, crash: billing/2 }
  - { send: shop, values: [c], partition: 0 }
  - { send: shop, values: [d], partition: 1 }
  - wait: 55s
