# My application resends a record after a TimeoutException. Can it be stored twice despite idempotence?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: duplicates despite idempotence, TimeoutException, delivery.timeout.ms, application retry, resend
# keywords: failed but stored, limits of the idempotent producer, unknown outcome, expiring records
name: Idempotence covers the producer's own retries, not resends by the application
about: |
  Yes. After delivery.timeout.ms the producer reports a TimeoutException, but the broker may already have stored the
  record. enable.idempotence=true deduplicates only the producer's internal retries. A record that the application
  passes to send() again gets a new sequence number. Here the network drops the broker's responses for longer than
  delivery.timeout.ms. The records that were in flight when the link failed are stored twice. Records that failed later
  had never left the producer. With a delivery.timeout.ms longer than the outage, nothing fails or is duplicated.
start: warm
duration: 60s
topics:
  t: { assignment: [[1, 2, 3]] }
producers:
  p: { topic: t, rate: 50/s, on.failure: resend, config: { acks: all, delivery.timeout.ms: 6s, request.timeout.ms: 5s, linger.ms: 0 } }
timeline:
  - { id: cut, at: 20s, cut: leader of t-0, from: p, direction: out, for: 25s }
variants:
  resend: {}
  longer-delivery-timeout: { producers.p.config: { delivery.timeout.ms: 120s, request.timeout.ms: 30s } }
expect:
  - resend: ["exceptions(p, TimeoutException) > 0", duplicated(p) > 0]
  - longer-delivery-timeout: [duplicated(p) == 0, failed(p) == 0]
  - lost(p) == 0
  - resend: duplicated(p) <= 10  # only the requests in flight
plots: [failed, duplicated]
ask:
  - question: >-
      The broker's responses are dropped for 25 s. The application resends every record that is reported as failed.
      Idempotence is on. Are any records stored twice?
    until: cut
    variant: resend
    answers:
      - yes, the broker treats them as new records: duplicated(p) > 0
      - no, the broker recognizes their sequence numbers: duplicated(p) == 0
    overlooked: >-
      Idempotence deduplicates only the producer's internal retries. A record that the application resends is a new
      record.
    next: How could a consumer recognize the duplicate?
    next.answer: >-
      The application must put a unique ID into each record and keep that ID when it resends. The consumer stores the
      IDs that it has processed and skips repeated ones. Offsets do not help, because the duplicate has its own offset.
labels: { p: producer }
