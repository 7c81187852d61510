# Can producer retries reorder records when several requests are in flight?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: retries and ordering, max.in.flight.requests.per.connection, out-of-order messages
# keywords: reordering within a partition, in-flight requests, max in flight 1, idempotence preserves order, KAFKA-14359
name: Without idempotence, retries of in-flight requests can reorder records
about: |
  Yes, without idempotence. Each rejected batch is retried independently, so a later batch can be written first.
  max.in.flight.requests.per.connection=1 prevents that. Idempotence keeps the order with up to five requests in flight,
  because the broker accepts only the next sequence number. The broker knows that number from the producer's last record
  in the partition. For a producer's very first batches in a partition there is no such record, and up to Kafka 4.4 one
  of them can be written out of order (KAFKA-14359).
duration: 60s
topics:
  orders: { assignment: [[1, 2, 3], [1, 2, 3], [1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, config: { acks: all, linger.ms: 0, enable.idempotence: false } }
timeline:
  - { at: 1s, send: checkout, values: [first], partition: 0, gets: ok }
  - { send: checkout, values: [first], partition: 1, gets: ok }
  - { send: checkout, values: [first], partition: 2, gets: ok }
  - { id: alone, crash: followers of orders-0, for: 25s }
  - { wait: "isr(orders) == [[1], [1], [1]]" }
  - { send: checkout, values: [a, b, c, d, e], partition: 0, wait: false }
  - { send: checkout, values: [a, b, c, d, e], partition: 1, wait: false }
  - { send: checkout, values: [a, b, c, d, e], partition: 2, wait: false }
variants:
  five-under-way: {}
  one-under-way: { producers.checkout.config.max.in.flight.requests.per.connection: 1 }
  idempotent: { producers.checkout.config.enable.idempotence: true }
expect:
  - errors(checkout, NOT_ENOUGH_REPLICAS) > 0
  - acked(checkout) == 18
  - lost(checkout) == 0
  - duplicated(checkout) == 0
  - five-under-way: reordered(checkout) > 0
  - one-under-way: reordered(checkout) == 0
  - idempotent: ["values(orders-0) == [first, a, b, c, d, e]", reordered(checkout) == 0]
show:
  - order in the log (sent as first, a, b, c, d, e): values(orders-0)
  - reordered records in all three partitions: reordered(checkout)
plots: ordering
ask:
  - question: >-
      Idempotence is off, and five requests for one partition are in flight. The broker rejects them for a while, and
      the producer retries until all succeed. In which order are the records written?
    until: alone
    variant: five-under-way
    answers:
      - in the order of the send() calls: reordered(checkout) == 0
      - in the order of the successful retries: reordered(checkout) > 0
    overlooked: Each rejected batch is retried independently, so a later batch can succeed first.
    next: How can you keep the order with five requests in flight?
    next.answer: >-
      Set enable.idempotence=true, which is the Java default since Kafka 3.0. The broker then accepts only the next
      sequence number of that producer in the partition. It rejects a batch that arrives too early, and the producer
      retries in order.
