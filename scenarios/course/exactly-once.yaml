# How does exactly-once work?
# yaml-language-server: $schema=../scenario.schema.json
name: Exactly once
about: >-
  The restart aborts the open transaction with its two invoices. The application processes all three orders again. Only
  these three invoices are committed, so the consumer "books" receives each invoice once.
step:
  idea: >-
    The application "app" reads orders and writes one invoice for each. For exactly-once processing, it commits the
    invoices and its offsets of the orders in one transaction. Either both take effect or neither does. The consumer
    "books" reads the invoices with read_committed.
  interview: >-
    Exactly-once in Kafka means that output records and input offsets are committed in one transaction. It holds from
    topic to topic. An email or a database write can still happen twice, unless it is safe to repeat.
  try: without a transaction
  tried: >-
    The first two invoices stay valid, so the consumer "books" receives five.
ask:
  - question: >-
      The application crashes in an open transaction and restarts. How many invoices does it write to the log in total
      for the three orders?
    until: now
    variant: original
    answers:
      - two: count(values(invoices-0)) == 2
      - three: count(values(invoices-0)) == 3
      - five: count(values(invoices-0)) == 5
variants:
  original:
    pipelines.biller: { delivery: transactional, transaction: { every: 3 records } }
  changed:
    pipelines.biller.delivery: at_least_once
expect:
  - original:
      - delivered(books) == 3
      - count(values(invoices-0)) == 5
      - effects(biller, once) == 3
  - changed:
      - delivered(books) == 5
show:
  - invoices that "books" received: delivered(books)
start: warm
settle: 0s
topics: { orders: { assignment: [[1]] }, invoices: { assignment: [[1]] } }
producers: { shop: { topic: orders } }
pipelines:
  biller:
    group: app
    from: [orders]
    to: invoices
    process: 1s
    config: { session.timeout.ms: 6000, heartbeat.interval.ms: 1000 }
consumers:
  books: { assign: [invoices-0], commit: none, config: { isolation.level: read_committed } }
timeline:
  - { send: shop, batches: [[[null, a], [null, b], [null, c]]] }  # one batch, so one poll() returns all three
  - wait: log_end(invoices-0) == 2
  - wait: 500ms
  - { id: now, crash: biller, for: 1s }
  - wait: 20s
