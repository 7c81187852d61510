# What happens when delivery.timeout.ms expires while an idempotent producer has batches in flight?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: delivery.timeout.ms, batch expired, Expiring records, producer epoch bump, TimeoutException, in-flight batch
# keywords: sequence number reset, unknown outcome
name: An expired batch may still be in the log; the producer continues with a new epoch
about: |
  The producer reports TimeoutException, but the outcome is unknown. Here the responses are lost and the requests
  arrive, so some failed records are in the log. The producer no longer knows which sequence number the broker expects.
  It bumps its epoch and restarts the sequence at 0. Later records are written once and in order. There is no guarantee
  either way for the records that were reported as failed.
start: warm
duration: 60s
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 50/s, config: { acks: all, linger.ms: 0, request.timeout.ms: 5000, delivery.timeout.ms: 6000 } }
timeline:
  - { id: deaf, at: 20s, cut: leader of orders-0, from: checkout, direction: out, for: 15s }
expect:
  - exceptions(checkout, TimeoutException) > 0
  - failed_in_log(checkout) > 0
  - producer_epoch(checkout) >= 1
  - lost(checkout) == 0
  - duplicated(checkout) == 0
  - reordered(checkout) == 0
  - acked(checkout) > 1500
ask:
  - question: >-
      An idempotent producer receives no responses for 15 s, and delivery.timeout.ms is 6 s. It reports records as
      failed. Which of them are in the log?
    until: deaf
    answers:
      - none of them: failed_in_log(checkout) == 0
      - some, each of them once:
          - failed_in_log(checkout) > 0
          - duplicated(checkout) == 0
      - some, a few of them twice: duplicated(checkout) > 0
    overlooked: A timeout means that no response arrived. It does not mean that the record was not written.
    next: What can the application safely do with a record that failed this way?
    next.answer: >-
      The application must treat the outcome as unknown. It can resend the record with the same unique ID, if consumers
      deduplicate by that ID. Otherwise a resend risks a duplicate, and no resend risks a loss.
show:
  - records reported as failed: failed(checkout)
  - ... and stored in the log anyway: failed_in_log(checkout)
  - producer epoch before the timeouts: producer_epoch(checkout) at deaf
  - producer epoch at the end: producer_epoch(checkout)
plots:
  - Failed records that are in the log: failed_in_log(checkout)
  - Producer epoch: producer_epoch(checkout)
