# Can a record be in the log although the broker answered with NOT_ENOUGH_REPLICAS_AFTER_APPEND?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: NOT_ENOUGH_REPLICAS_AFTER_APPEND, ISR shrinks, failed but stored, duplicate, KAFKA-15583, high watermark
name: A record that fails after its append stays in the log, and a retry can duplicate it
about: |
  Yes. The leader appends the record while the ISR is large enough, and then the ISR shrinks below min.insync.replicas.
  Before Kafka 3.7 the high watermark passes the record, and the producer gets NOT_ENOUGH_REPLICAS_AFTER_APPEND. From 3.7
  on the high watermark stops (KAFKA-15583), and the request times out instead. In both releases the record stays in
  the log, so a retry without idempotence duplicates it. The idempotent producer's retry is recognized.
duration: 50s
cluster: { config: { replica.lag.time.max.ms: 4000 } }
topics:
  orders: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, config: { acks: all, enable.idempotence: false } }
timeline:
  - { at: 1s, send: checkout, values: [first], gets: ok }
  - { id: split, at: 2s, cut: broker 2, from: broker 1, for: 38s }
  - { at: 3s, send: checkout, values: [second], wait: false }
variants:
  kafka-3-6: { kafka: "3.6" }
  kafka-3-7: { kafka: "3.7" }
  idempotent: { kafka: "3.7", producers.checkout.config.enable.idempotence: true }
expect:
  - acked(checkout) == 2
  - kafka-3-6: ["errors(checkout, NOT_ENOUGH_REPLICAS_AFTER_APPEND) == 1", duplicated(checkout) == 1]
  - kafka-3-7: ["errors(checkout, NOT_ENOUGH_REPLICAS_AFTER_APPEND) == 0", duplicated(checkout) == 1]
  - kafka-3-7: errors(checkout, REQUEST_TIMED_OUT) == 1
  - idempotent: values(orders-0) == [first, second]
show:
  - records in the log: values(orders-0)
plots:
  - Offsets, log end: log_end(orders-0)
  - Offsets, high watermark: high_watermark(orders-0)
  - duplicated
ask:
  - question: >-
      A producer without idempotence gets NOT_ENOUGH_REPLICAS_AFTER_APPEND, and retries until it succeeds. How often is
      the record in the log?
    until: split
    variant: kafka-3-6
    answers:
      - once, because the leader removed the rejected record: duplicated(checkout) == 0
      - twice: duplicated(checkout) == 1
    overlooked: A leader never removes a record that it has appended.
    next: Which setting prevents the duplicate?
    next.answer: >-
      enable.idempotence=true prevents it, and it is the default since Kafka 3.0. The leader recognizes the retry by its
      producer ID and sequence number and does not append it again.
