# How does exactly-once work?
# yaml-language-server: $schema=../scenario.schema.json
name: Exactly once
about: >-
  The restart aborts the open transaction. The service processes the orders again, but only the second set of invoices
  is committed.
step:
  idea: >-
    An app reads orders and writes one invoice for each. For exactly-once processing, it commits the invoices and its
    input offsets in one transaction. Either both take effect or neither does.
  interview: >-
    Exactly-once in Kafka means that output records and input offsets are committed in one transaction. It holds from
    topic to topic. An email or a database write can still happen twice, unless it is safe to repeat.
  try: without a transaction
  tried: >-
    The first two invoices stay valid, so books receives five.
ask:
  - question: >-
      The service crashes in an open transaction and restarts. How many invoices does the read_committed consumer named
      books receive for the three orders?
    until: now
    variant: original
    answers:
      - two: delivered(books) == 2
      - three: delivered(books) == 3
      - five: delivered(books) == 5
variants:
  original:
    pipelines.biller: { delivery: transactional, transaction: { every: 3 records } }
  changed:
    pipelines.biller.delivery: at_least_once
expect:
  - original:
      - delivered(books) == 3
      - effects(biller, once) == 3
  - changed:
      - delivered(books) == 5
show:
  - invoices that books received: delivered(books)
settle: 0s
topics: { orders: { assignment: [[1]] }, invoices: { assignment: [[1]] } }
producers: { shop: { topic: orders } }
pipelines:
  biller:
    group: app
    from: [orders]
    to: invoices
    process: 1s
    config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000 }
consumers:
  books: { assign: [invoices-0], commit: none, config: { auto.offset.reset: earliest, isolation.level: read_committed } }
timeline:
  - { send: shop, values: [a, b, c] }
  - wait: log_end(invoices-0) == 2
  - wait: 500ms
  - { id: now, crash: biller, for: 1s }
  - wait: 20s
