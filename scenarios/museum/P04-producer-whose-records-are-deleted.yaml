# Does the broker still know an idle idempotent producer after retention has deleted all its records?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: UNKNOWN_PRODUCER_ID, UnknownProducerIdException, producer.id.expiration.ms, producer state expiry
# keywords: idle producer, low-traffic topic, KIP-360, KAFKA-7190
name: The broker keeps a producer's state after retention has deleted its records
about: |
  Yes. The broker keeps the producer state for producer.id.expiration.ms (one day) after the last write. Before Kafka
  2.5, it deleted the state together with the records and rejected the next write with UNKNOWN_PRODUCER_ID (KAFKA-7190).
  The client then reset its sequence numbers, which could cause a duplicate. KIP-360 fixed this.
duration: 5min
cluster: { config: { log.retention.check.interval.ms: 10000 } }
topics:
  orders: { assignment: [[1, 2, 3]], config: { retention.ms: 60000 } }
producers:
  checkout: { topic: orders, config: { acks: all } }
timeline:
  - { at: 1s, send: checkout, records: 10 }
  - { id: gone, wait: log_start(orders-0) == 10, within: 4min }
  - { send: checkout, values: [late], gets: ok }
  - expect: values(orders-0) == [late]
expect:
  - removed(checkout) >= 10
  - acked(checkout) == 11
  - errors(checkout) == 0
  - producer_epoch(checkout) == 0
  - duplicated(checkout) == 0
show:
  - records acknowledged: acked(checkout)
  - records deleted by retention before the last send: log_start(orders-0) at gone
  - UNKNOWN_PRODUCER_ID errors: errors(checkout, UNKNOWN_PRODUCER_ID)
  - producer epoch at the end: producer_epoch(checkout)
plots:
  - Records in the log: log_end(orders-0) - log_start(orders-0)
  - Producer, records acknowledged: acked(checkout)
  - Producer, UNKNOWN_PRODUCER_ID errors: errors(checkout, UNKNOWN_PRODUCER_ID)
ask:
  - question: >-
      An idempotent producer is idle until retention has deleted all its records. It then sends another record. What
      does it get?
    until: gone
    answers:
      - an UNKNOWN_PRODUCER_ID error: errors(checkout) > 0
      - a new producer epoch: producer_epoch(checkout) > 0
      - a normal acknowledgement:
          - errors(checkout) == 0
          - producer_epoch(checkout) == 0
    overlooked: The broker keeps the producer state for one day after the last write, even if the records are deleted.
    next: What happened before Kafka 2.5?
    next.answer: >-
      The broker deleted the producer state together with the records and rejected the next write with
      UNKNOWN_PRODUCER_ID. The client then reset its sequence numbers, which could cause a duplicate. KIP-360 fixed
      this.
