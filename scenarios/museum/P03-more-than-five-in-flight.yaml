# Why does an idempotent producer allow at most five in-flight requests?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: max.in.flight.requests.per.connection limit, why 5 in-flight requests, ConfigException, must be at most 5
# keywords: idempotence requirements, last five batches, disable idempotence
name: Six in-flight requests require turning idempotence off, so a retry writes duplicates
about: |
  The broker keeps the sequence numbers of only the last five batches per producer and partition. It could not
  distinguish the retry of an older batch from an out-of-order batch. The producer therefore does not start if
  enable.idempotence is true and max.in.flight.requests.per.connection is above 5. To use six, you must turn idempotence
  off. One lost response is then enough to cause a duplicate.
start: warm
duration: 20s
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 500/s, config: { acks: all, linger.ms: 0, request.timeout.ms: 2000 } }
timeline:
  - { at: 5s, drop: Produce response, to: checkout, count: 1 }
variants:
  five: {}
  six: { producers.checkout.config: { max.in.flight.requests.per.connection: 6, enable.idempotence: false } }
expect:
  - lost(checkout) == 0
  - five: [duplicated(checkout) == 0, reordered(checkout) == 0]
  - six: duplicated(checkout) > 0
show:
  - retries after a lost response: retries(checkout)
  - duplicated records: duplicated(checkout)
plots: [latency, duplicated]
ask:
  - question: >-
      Idempotence was turned off to allow six in-flight requests. The response to one request is lost. What is the
      result?
    variant: six
    answers:
      - some records are duplicated:
          - duplicated(checkout) > 0
          - lost(checkout) == 0
      - some records are lost: lost(checkout) > 0
      - every record is written once:
          - duplicated(checkout) == 0
          - lost(checkout) == 0
    overlooked: The broker had already written the batch. Without sequence numbers, it treats the retry as new records.
    next: Why is idempotence limited to five in-flight requests?
    next.answer: >-
      The broker keeps the sequence numbers of only the last five batches per producer and partition. With more requests
      in flight, it could not recognize the retry of an older batch as a duplicate.
