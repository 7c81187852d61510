# Can a producer with default settings lose acknowledged records in a leader crash?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: default acks, acks=1, KIP-679, Kafka 2.8, Kafka 3.0, unreplicated records, leader crash, old defaults
name: Before Kafka 3.0 the default was acks=1, which loses the records that only the leader has
about: |
  Yes, up to Kafka 2.8, where the default is acks=1. The leader acknowledges a record before the followers have it. Here
  the followers' fetch requests are delayed for 1 s before the leader crashes. They are still in the ISR, so one of them
  becomes the leader. The old leader truncates the acknowledged records when it returns. From Kafka 3.0 on the default
  is acks=all with idempotence (KIP-679). That producer retries the same records at the new leader.
start: warm
duration: 35s
topics:
  orders: { assignment: [[2, 3, 1]] }
producers:
  checkout: { topic: orders, rate: 50/s }
timeline:
  - { id: delay, at: 5s, hold: Fetch request, from: followers of orders-0, for: 2s }
  - { at: 6s, crash: broker 2, for: 22s }
variants:
  kafka-2-8: { kafka: "2.8" }
  kafka-3-0: { kafka: "3.0" }
expect:
  - failed(checkout) == 0
  - duplicated(checkout) == 0
  - identical(orders)
  - kafka-2-8: lost(checkout) between 45 and 55
  - kafka-3-0: lost(checkout) == 0
plots: [latency, lost]
ask:
  - question: >-
      A producer of Kafka 2.8 has the default settings, and the topic has three replicas. The followers are 1 s behind
      when the leader crashes. Are acknowledged records lost?
    until: delay
    variant: kafka-2-8
    answers:
      - yes, those of the last second: lost(checkout) > 0
      - no, because the followers are in the ISR: lost(checkout) == 0
    overlooked: The default was acks=1 before Kafka 3.0. A follower in the ISR can be behind the leader.
    next: Which defaults changed in Kafka 3.0?
    next.answer: >-
      The producer's acks changed from 1 to all, and enable.idempotence changed from false to true (KIP-679). The
      consumer's session.timeout.ms also rose from 10 s to 45 s. min.insync.replicas stayed at 1.
