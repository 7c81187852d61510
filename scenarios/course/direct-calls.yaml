# Which problem does Kafka solve?
# yaml-language-server: $schema=../scenario.schema.json
name: Kafka instead of direct calls
about: >-
  The producer depends only on the broker. The records wait in the log until the consumer is back. For comparison, a
  second program calls a service directly, and both of its calls in that time fail.
step:
  idea: >-
    A service is a program with one task, such as sending emails. Without Kafka, an online shop calls each service
    directly, and a call fails while that service is down. With Kafka, the shop is a producer and writes each order to a
    topic once. Each service is a consumer of that topic.
  interview: >-
    Kafka decouples services: a producer does not know its consumers and does not wait for them. A slow or failed
    service therefore delays only itself. The cost is that the producer gets no reply from the service.
  try: with a consumer that stays down
  tried: >-
    The producer still writes without an error. The records c and d wait in the log.
ask:
  - question: >-
      The consumer "email" is down for 10 s, and the producer "shop" writes c and d in that time. What happens?
    until: now
    variant: original
    answers:
      - the producer gets errors: failed(shop) > 0
      - the consumer never gets c and d: read(email) == [a, b]
      - the consumer gets c and d later: read(email) == [a, b, c, d]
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
start: warm
settle: 0s
topics: { orders: { assignment: [[1]] } }
direct: { call: {} }
producers:
  shop: { topic: orders }
  caller: { queue: call, rate: 1/s, start: 3s, count: 2 }
consumers:
  email: { assign: [orders-0], commit: sync }
  called: { queue: call }
duration: 20s
timeline:
  - { send: shop, values: [a, b] }
  - wait: 1s
  - { id: now, shutdown: [email, called], for: 10s }
  - wait: 1s
  - { send: shop, values: [c, d] }
