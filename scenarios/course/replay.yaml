# How does replay work?
# yaml-language-server: $schema=../scenario.schema.json
name: Reading again
about: >-
  The consumer reads on from its new position. The log does not change, and other consumers are not affected.
step:
  idea: >-
    The records stay in the log, so a consumer can move its position back with seek(). Reading old records again is a
    replay. Teams use it after they have corrected a bug, or to fill a new database.
  interview: >-
    To replay, I seek to an older offset or timestamp, or I reset the committed offsets while the application is
    stopped. That works as long as the broker still has the records.
  try: with a seek to the beginning
  tried: >-
    The consumer receives all four records a second time.
ask:
  - question: >-
      The consumer has read a to d. It seeks to offset 2. What does it receive next?
    until: now
    variant: original
    answers:
      - nothing: delivered(billing) == 4
      - only c: read(billing) == [a, b, c, d, c]
      - c and d: read(billing) == [a, b, c, d, c, d]
variants:
  original: {}
  changed:
    timeline.now.to: beginning
expect:
  - original:
      - read(billing) == [a, b, c, d, c, d]
  - changed:
      - delivered(billing) == 8
settle: 0s
topics: { orders: { assignment: [[1]] } }
producers: { shop: { topic: orders } }
consumers:
  billing: { assign: [orders-0], commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, values: [a, b, c, d] }
  - wait: 1s
  - { id: now, seek: billing/1, to: 2 }
  - wait: 2s
