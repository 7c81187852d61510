# When a broker fails, does Kafka automatically re-create its replicas on other brokers?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: self-healing, re-replication, partition reassignment, replace a dead broker, under-replicated partitions
# keywords: kafka-reassign-partitions, new broker stays empty, add a broker, permanent broker failure, Cruise Control
name: Kafka does not replace a lost replica until an operator reassigns the partition
about: |
  No. About ten seconds after the crash, the controller fences the broker and the other replicas continue without it.
  Kafka does not create a replacement replica, although broker 4 is free. A newly added broker also gets no existing
  partitions until an operator reassigns them. The next crash therefore leaves one in-sync replica, and with
  min.insync.replicas=2 writes stop. If the partition was reassigned in between, writes resume after about ten seconds.
start: warm
duration: 900s
settle: 0s
cluster: { brokers: 4 }
topics: { orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 5/s } }
timeline:
  - { id: first, at: 30s, crash: broker 2 }
  - { id: move, at: 890s, reassign: orders, to: [1, 3, 4] }
  - { id: later, at: 600s, note: broker 2 has been down for nine and a half minutes }
  - { id: second, at: 600s, crash: broker 3 }
  - { id: stuck, at: 620s, note: brokers 2 and 3 are down }
variants:
  nobody-acts: {}
  reassigned: { timeline.move.at: 300s }
expect:
  - nobody-acts: ["isr(orders-0) == [1, 3] at later", "acked(shop) == 0 from stuck to move"]
  - reassigned: ["isr(orders-0) == [1, 3, 4] at later", gap(shop) < 15s]
  - elapsed(first, fenced(broker 2)) between 6s and 11s
  - reassigned: gap(shop) > 6s
show:
  - ISR at minute 10: isr(orders-0) at later
  - longest write outage: gap(shop)
plots: [availability]
ask:
  - question: >-
      Broker 2 of four crashed almost ten minutes ago and is still down. It held one of the three replicas of a
      partition. Which brokers have an in-sync replica now?
    until: first
    variant: nobody-acts
    answers:
      - brokers 1, 3 and 4: "isr(orders-0) == [1, 3, 4] at later"
      - brokers 1, 2 and 3: "isr(orders-0) == [1, 2, 3] at later"
      - brokers 1 and 3: "isr(orders-0) == [1, 3] at later"
    overlooked: >-
      Kafka elects new leaders automatically. It creates new replicas only when an operator reassigns the partition.
    next: What happens at the next broker crash with min.insync.replicas=2?
    next.answer: >-
      Only one in-sync replica remains, so the leader rejects acks=all writes with NOT_ENOUGH_REPLICAS. Writes resume
      when a crashed broker returns or an operator reassigns the partition, and a second replica has caught up.
