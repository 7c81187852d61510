# Which problem does Kafka solve?
# yaml-language-server: $schema=../scenario.schema.json
name: Kafka instead of direct calls
about: >-
  The shop depends only on the broker. The records wait in the log until the email service is back. A second shop makes
  direct calls for comparison, and both of its calls in that time fail.
step:
  idea: >-
    Without Kafka, a shop calls each service directly, and a call fails while that service is down. With Kafka, the shop
    writes each order to a topic once. Each service is a consumer of that topic.
  interview: >-
    Kafka decouples services. A producer does not know its consumers and does not wait for them, so a slow or failed
    service delays only itself. The cost is that the producer gets no reply from the service.
  try: with an email service that stays down
  tried: >-
    The shop still writes without an error. The records c and d wait in the log.
ask:
  - question: >-
      The email service is down for 10 s, and the shop writes c and d in that time. What happens?
    until: now
    variant: original
    answers:
      - the shop gets errors: failed(shop) > 0
      - the email service never gets c and d: read(email) == [a, b]
      - the email service gets c and d later: read(email) == [a, b, c, d]
variants:
  original: {}
  changed:
    timeline.now.for: 1h
expect:
  - original:
      - read(email) == [a, b, c, d]
      - failed(shop) == 0
      - failed(caller) == 2
  - changed:
      - failed(shop) == 0
      - read(email) == [a, b]
show:
  - failed writes to Kafka: failed(shop)
  - failed direct calls: failed(caller)
settle: 0s
topics: { orders: { assignment: [[1]] } }
direct: { call: {} }
producers:
  shop: { topic: orders }
  caller: { queue: call, rate: 1/s, start: 3s, count: 2 }
consumers:
  email: { assign: [orders-0], commit: sync, config: { auto.offset.reset: earliest } }
  called: { queue: call }
duration: 20s
timeline:
  - { send: shop, values: [a, b] }
  - wait: 1s
  - { id: now, shutdown: [email, called], for: 10s }
  - wait: 1s
  - { send: shop, values: [c, d] }
