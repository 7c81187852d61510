# The acknowledgement of a write is lost and the producer retries. Is the record written twice?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: idempotent producer, enable.idempotence, duplicates from producer retries, lost acknowledgement, lost ack
# keywords: sequence number, producer id, broker deduplication, how idempotence works
name: A lost acknowledgement causes a duplicate unless the producer is idempotent
about: |
  Only without idempotence. The broker has written the record, but the producer cannot know that, so it retries. With
  enable.idempotence=false, the broker appends the retry as a new record. With idempotence, the retry has the same
  producer id and sequence number as the original. The broker detects the duplicate and returns the original offset.
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, config: { acks: all, linger.ms: 0, request.timeout.ms: 4000 } }
timeline:
  - { at: 2s, drop: Produce response, to: checkout, count: 1 }
  - { send: checkout, values: [r0], gets: ok }
variants:
  plain: { producers.checkout.config.enable.idempotence: false }
  idempotent: {}
expect:
  - acked(checkout) == 1
  - retries(checkout) == 1
  - plain: ["values(orders-0) == [r0, r0]", duplicated(checkout) == 1]
  - idempotent: ["values(orders-0) == [r0]", duplicated(checkout) == 0]
ask:
  - question: >-
      Idempotence is off. The broker writes a record, but the response is lost, and the producer retries. What is in the
      log?
    variant: plain
    answers:
      - the record once: "values(orders-0) == [r0]"
      - the record twice: "values(orders-0) == [r0, r0]"
      - no record: "values(orders-0) == []"
    overlooked: Without a sequence number, the broker cannot distinguish a retry from a new record.
    next: What does enable.idempotence=true change?
    next.answer: >-
      The record is in the log only once. The retry has the same producer ID and sequence number as the original. The
      broker detects the duplicate and returns the original offset without appending the record again.
show:
  - retries after the lost acknowledgement: retries(checkout)
  - log after one send() of r0: values(orders-0)
plots: [values]
