# Can two clean leader elections in a row lose a record that all replicas had?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-101, truncate to high watermark, leader epoch, committed record lost, Kafka 0.10, double failover
name: Before Kafka 0.11, a follower truncated committed records above its own high watermark
about: |
  Yes, up to Kafka 0.10. A follower learns the high watermark one fetch after the leader. When the leader changes, the
  follower truncates its log to that outdated value and fetches the rest again. Here the new leader crashes before that
  fetch. The follower is still in the ISR and is elected without m1. From Kafka 0.11 on (KIP-101), the follower asks the
  leader where its last leader epoch ends, and keeps m1.
kafka: "0.10"
cluster: { brokers: 4 }                                 # broker 1 is the controller
topics:
  orders: { assignment: [[2, 3, 4]] }
producers:
  checkout: { topic: orders, config: { acks: all } }
timeline:
  - { at: 1s, send: checkout, values: [m0], gets: ok }
  - { send: checkout, values: [m1], gets: ok }          # all three replicas have m1
  - { id: first, crash: broker 2 }
  - { hold: Fetch request, from: broker 4 }
  - wait: leader(orders-0) == 3
  - { wait: 1s }
  - { id: second, crash: broker 3 }
  - wait: leader(orders-0) == 4
variants:
  kafka-0-10: {}
  kafka-0-11: { kafka: "0.11" }
expect:
  - unclean_elections(orders-0) == 0
  - identical(orders-0)
  - kafka-0-10: ["values(orders-0) == [m0]", lost(checkout) == 1]
  - kafka-0-11: ["values(orders-0) == [m0, m1]", lost(checkout) == 0]
show:
  - committed records before the crashes: values(orders-0) at first
  - log after two leader changes: values(orders-0)
  - acknowledged records lost: lost(checkout)
plots: [values]
ask:
  - question: >-
      In Kafka 0.10, all three replicas have m1, and the producer has its acknowledgement. Two leaders crash one after
      the other. The third replica is in the ISR and is elected. Does it have m1?
    until: first
    variant: kafka-0-10
    answers:
      - no, it truncated m1 at the first election: lost(checkout) == 1
      - yes, an in-sync replica has every committed record: lost(checkout) == 0
    overlooked: A follower's high watermark is behind the leader's, and the follower truncated to it.
    next: What does a follower of Kafka 0.11 use instead of its high watermark?
    next.answer: >-
      The follower uses leader epochs (KIP-101). It asks the leader for the end offset of its own last epoch and
      truncates only the records from that offset on. Here it keeps m1.
