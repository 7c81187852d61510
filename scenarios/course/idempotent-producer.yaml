# What does an idempotent producer prevent?
# yaml-language-server: $schema=../scenario.schema.json
name: The idempotent producer
about: >-
  The leader recognizes the sequence number. It acknowledges c again without storing it again.
step:
  idea: >-
    If an acknowledgement is lost, the producer cannot know whether its record is stored, so it sends it again. An
    idempotent producer, which is the default, gives each record a sequence number. The leader remembers the latest
    numbers.
  interview: >-
    An idempotent producer prevents duplicates and reordering from its own retries, within one partition and one run of
    the producer. It does not detect a record that the application sends twice.
  try: with enable.idempotence=false
  tried: >-
    The leader cannot recognize the retry and stores c twice.
ask:
  - question: >-
      The leader stores c, its acknowledgement is lost, and the producer sends c again. How often is c in the log?
    until: now
    variant: original
    answers:
      - once: values(orders-0) == [a, b, c]
      - twice: values(orders-0) == [a, b, c, c]
variants:
  original: {}
  changed:
    producers.shop.config.enable.idempotence: false
expect:
  - original:
      - values(orders-0) == [a, b, c]
      - retries(shop) > 0
  - changed:
      - values(orders-0) == [a, b, c, c]
settle: 0s
topics: { orders: { assignment: [[1]] } }
producers: { shop: { topic: orders } }
timeline:
  - { send: shop, values: [a, b] }
  - wait: 1s
  - { id: now, drop: Produce response, to: shop, count: 1 }
  - { send: shop, values: [c] }
  - wait: 1s
