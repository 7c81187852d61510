# Can acks=all lose acknowledged records with the default settings?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: Jepsen 2013, acks=all data loss, min.insync.replicas=1, ISR of one, unclean leader election default
# keywords: KIP-106, Kafka 0.10, Kafka 0.11
name: Before Kafka 0.11 the defaults let a lagging replica replace the only in-sync replica
about: |
  Yes, up to Kafka 0.10. The leader loses contact with its followers and shrinks the ISR to itself. With the default
  min.insync.replicas=1 it then acknowledges acks=all records alone. It crashes, and unclean leader election, which is
  on by default, elects a follower without those records. Jepsen showed such a loss for Kafka 0.8 in 2013. The old
  leader keeps its own records when it returns, so the replicas also diverge. Kafka 0.11 turned unclean election off
  (KIP-106), so the partition is offline until the leader returns. min.insync.replicas=2 also prevents the loss, because
  the leader alone then rejects the records.
kafka: "0.10"
start: warm
duration: 50s
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 10/s, config: { acks: all } }
timeline:
  - { id: split, at: 2s, cut: broker 1, from: [broker 2, broker 3] }
  - { id: kill, at: 25s, crash: broker 1, for: 15s }
  - { at: 26s, heal: split }
variants:
  kafka-0-10: {}
  kafka-0-11: { kafka: "0.11" }
  min-isr-2: { topics.orders.config.min.insync.replicas: 2 }
expect:
  - kafka-0-10: [lost(checkout) > 200, diverged(orders) > 0]
  - kafka-0-11: [lost(checkout) == 0, unavailable(orders-0) > 15s]
  - min-isr-2: [lost(checkout) == 0, failed(checkout) > 0, "errors(checkout, NOT_ENOUGH_REPLICAS) > 0"]
plots: [latency, lost]
ask:
  - question: >-
      Kafka 0.10 runs with its default settings, and the producer uses acks=all. The leader cannot reach its followers
      for 23 s and then crashes. Are acknowledged records lost?
    until: split
    variant: kafka-0-10
    answers:
      - yes, the leader acknowledged them alone: lost(checkout) > 0
      - no, acks=all waits for all three replicas: lost(checkout) == 0
    overlooked: acks=all waits only for the current ISR, which can be the leader alone.
    next: Which two settings prevent this loss?
    next.answer: >-
      Either setting is enough here. unclean.leader.election.enable=false keeps the partition offline until the old
      leader returns. min.insync.replicas=2 makes the leader reject acks=all writes while it is the only in-sync
      replica.
