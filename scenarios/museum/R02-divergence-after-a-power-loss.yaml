# Can two in-sync replicas have different records at the same offset?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-101, log divergence, replica divergence, power loss, unflushed records, leader epoch, Kafka 0.10
name: Before Kafka 0.11, replicas could diverge after a power loss
about: |
  Yes, in Kafka 0.10. The leader crashes, and its successor then loses power and two unflushed records. The successor
  returns first and writes new records at the same offsets. The old leader truncates only to its high watermark, so it
  keeps the old records and rejoins the ISR. From Kafka 0.11 on (KIP-101), it finds the divergence by the leader epochs
  and truncates. The two acknowledged records are lost in both releases.
kafka: "0.10"
topics:
  orders: { assignment: [[2, 3]], preload: { records: 10, spacing: 10ms, batch: 10 } }
producers:
  checkout: { topic: orders, config: { acks: all, retries: 1000 } }
timeline:
  - { at: 1s, send: checkout, values: [m0, m1], gets: ok }
  - { id: first, at: 7s, crash: broker 2 }              # it has written its high watermark to disk
  - wait: leader(orders-0) == 3
  - { power_loss: broker 3 }
  - wait: offline(orders-0)
  - { start: broker 3 }
  - wait: leader(orders-0) == 3
  - { send: checkout, values: [x0, x1, x2], gets: ok }
  - { start: broker 2 }
  - wait: isr(orders-0) == [2, 3]
variants:
  kafka-0-10: {}
  kafka-0-11: { kafka: "0.11" }
expect:
  - lost(checkout) == 2
  - kafka-0-10: [diverged(orders-0) == 2, "differing(orders-0) == [10, 11]"]
  - kafka-0-11: [diverged(orders-0) == 0, identical(orders-0)]
ask:
  - question: >-
      In Kafka 0.10, a leader loses two records in a power loss and writes new ones at their offsets. A replica that
      still has the old records returns and joins the ISR. What do the two logs contain?
    until: first
    variant: kafka-0-10
    answers:
      - different records at those offsets: diverged(orders-0) == 2
      - the same records, because the ISR is complete: diverged(orders-0) == 0
    overlooked: The leader compares only the offset of a follower, not its records.
    next: Which setting would have saved the two acknowledged records?
    next.answer: >-
      flush.messages=1 would have saved them. Each replica then calls fsync after every append, so the power loss cannot
      erase acknowledged records. The cost is higher latency and lower throughput.
plots: [values]
show:
  - offsets at which the replicas differ: diverged(orders-0)
  - acknowledged records lost: lost(checkout)
