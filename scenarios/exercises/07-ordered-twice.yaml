# yaml-language-server: $schema=../scenario.schema.json
name: One click, two orders
about: >-
  After network trouble, some orders are in the topic twice. The customers clicked once. Many teams read the
  topic, so the repair must be in checkout. No order may get lost, even in an outage of three minutes.
start: warm
duration: 30s
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout:
    topic: orders
    rate: 10/s
    on.failure: resend
    config:
      enable.idempotence: false
      retries: 2147483647
      request.timeout.ms: 3000
      delivery.timeout.ms: 5000
      max.block.ms: 600000
      max.in.flight.requests.per.connection: 5
variants:
  lost-reply:
    timeline: [{ at: 5s, drop: Produce response, to: checkout, count: 3 }]
  late-replies:
    duration: 70s
    timeline: [{ at: 5s, hold: Produce response, to: checkout, for: 60s }]
  leader-crash:
    timeline: [{ at: 5s, crash: broker 1, for: 15s }]
  long-outage:
    duration: 260s
    producers.checkout.rate: 1/s
    timeline:
      - { at: 4.5s, hold: Produce response, to: checkout, for: 2s }
      - { at: 5.5s, crash: all brokers, for: 240s }
expect:
  - No order is stored twice: duplicated(checkout) == 0
  - Every order is stored: [lost(checkout) == 0, lost_unacked(checkout) == 0]
  - The producer reports no failed send: failed(checkout) == 0
exercise:
  chapter: Delivery semantics
  setup: >-
    The topic has three replicas and min.insync.replicas=2. Checkout uses acks=all, request.timeout.ms=3000 and
    linger.ms=5. Its buffer and max.block.ms are large enough for each outage.
  faults:
    lost-reply: The network loses three responses to checkout.
    late-replies: The network holds all responses to checkout for a minute.
    leader-crash: The leader crashes for 15 s.
    long-outage: All brokers crash before a response arrives. They restart after 4 minutes, which adds a margin.
  change:
    producers.checkout.config.retries: { none: 0, three: 3, unlimited: 2147483647 }
    producers.checkout.config.enable.idempotence: [false, true]
    producers.checkout.config.delivery.timeout.ms: 4000..2147483647
    producers.checkout.config.max.in.flight.requests.per.connection: 1..5
    producers.checkout.on.failure: { resend: resend, report: ignore }
  notes:
    on.failure: >-
      What the application does if a send fails: call send() again, or report the error to the customer. Kafka has no
      such setting.
  hints:
    - Without a response, the producer cannot know whether the order is stored. How could the broker recognize a retry?
    - When a send fails, the application calls send() again. For the broker, that is a new order.
  solution: { enable.idempotence: true, delivery.timeout.ms: 600000 }
  tempting: { retries: none, on.failure: report }
  explanation: >-
    Idempotence lets the broker recognize the producer's own retries. The delivery timeout must outlast the outage, so
    that no send fails. After a send times out, the application can only choose between a possible duplicate and a
    possible loss.
  interview: >-
    Idempotence removes the duplicates of the producer's own retries, but not those of a second send(). I therefore let
    the producer retry for longer than any outage that I plan for.
