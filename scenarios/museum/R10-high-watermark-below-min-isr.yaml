# Do consumers receive acks=1 records while the ISR is below min.insync.replicas?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KAFKA-15583, strict min ISR, high watermark stops, acks=1 not readable, consumer stalls, KIP-966, Kafka 3.7
name: From Kafka 3.7 on, the high watermark stops while the ISR is below its minimum
about: |
  Only up to Kafka 3.6. Both followers are down, and the leader still acknowledges acks=1 records. In Kafka 3.6 the high
  watermark follows the leader, so consumers receive records that exist on one broker. From Kafka 3.7 on (KAFKA-15583),
  the high watermark stops. The consumer receives the records when a follower is back in the ISR.
kafka: "3.6"
start: warm
duration: 45s
topics:
  __consumer_offsets: { assignment: [[1]] }
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 10/s, config: { acks: 1 } }
consumers:
  billing: { topics: [orders] }
timeline:
  - { id: down, at: 5s, crash: [broker 2, broker 3], for: 30s }
variants:
  kafka-3-6: {}
  kafka-3-7: { kafka: "3.7" }
expect:
  - failed(checkout) == 0
  - delivered(billing) == 450
  - kafka-3-6: end_to_end(billing, max) < 10s           # until the controller has fenced the followers
  - kafka-3-7: end_to_end(billing, max) > 30s
plots: [end-to-end, offsets]
ask:
  - question: >-
      In Kafka 3.7, both followers are down for 30 s, and min.insync.replicas is 2. The producer uses acks=1. When does
      the consumer receive its records?
    until: down
    variant: kafka-3-7
    answers:
      - when a follower is back: end_to_end(billing, max) > 30s
      - when the followers have left the ISR: end_to_end(billing, max) < 12s
      - never, because the leader rejects them: failed(checkout) > 0
    overlooked: min.insync.replicas also limits the high watermark, whatever acks is.
    next: Why do eligible leader replicas need this rule?
    next.answer: >-
      An eligible leader replica is outside the ISR, but it must have every committed record. That holds only if the
      high watermark stops when the ISR falls below min.insync.replicas. Otherwise its election could lose records that
      consumers have read.
