# What are the ISR and the high watermark?
# yaml-language-server: $schema=../scenario.schema.json
name: The ISR and the high watermark
about: >-
  Broker 3 is still in the ISR and lacks c, so the high watermark stays at 2. A record is committed, and visible, only
  when every in-sync replica has it. This is unrelated to committed offsets. The shop also waits for that.
step:
  idea: >-
    The in-sync replicas (ISR) are the leader and the followers that keep up with it. The high watermark is the offset
    below which all of them have the records. Consumers read only below it. A follower leaves the ISR if it falls behind
    for 30 s, or if its broker is silent for 9 s.
  interview: >-
    The ISR is the set of replicas that are up to date. A record is committed once all of them have it, and the high
    watermark marks that point. Consumers read only committed records, so any in-sync replica can take over.
  try: with a wait of 15 s
  tried: >-
    Broker 3 has left the ISR. The high watermark moves to 3, and the consumer receives c.
ask:
  - question: >-
      Broker 3 stalls, and the shop writes c. Has the consumer received c after 3 s?
    until: now
    variant: original
    answers:
      - yes: read(billing) == [a, b, c]
      - no: read(billing) == [a, b]
variants:
  original: {}
  changed:
    timeline.later.wait: 15s
expect:
  - original:
      - read(billing) == [a, b]
      - high_watermark(orders-0) == 2
      - isr(orders-0) == [1, 2, 3]
  - changed:
      - isr(orders-0) == [1, 2]
      - read(billing) == [a, b, c]
settle: 0s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { shop: { topic: orders } }
consumers:
  billing: { assign: [orders-0], commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, values: [a, b] }
  - wait: 1s
  - { id: now, freeze: broker 3 }
  - wait: 1s
  - { send: shop, values: [c], wait: false }
  - { id: later, wait: 3s }
