# Can the latest offset of a partition decrease after a clean leader election?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-207, OFFSET_NOT_AVAILABLE, ListOffsets, latest offset, high watermark of a new leader, negative lag
# keywords: Kafka 2.2
name: Before Kafka 2.2, a new leader could report an older latest offset
about: |
  Yes, up to Kafka 2.1. The leader commits m1, so the latest offset is 2, and crashes. The new leader has m1, but its
  high watermark is still 1 until its follower fetches. A consumer that starts at the latest offset gets 1 and receives
  the old record m1. From Kafka 2.2 on (KIP-207), the leader returns OFFSET_NOT_AVAILABLE until its high watermark has
  reached the start of its epoch. The consumer retries and starts at 2.
kafka: "2.1"
cluster: { brokers: 4 }                                 # broker 1 is the controller
topics:
  __consumer_offsets: { assignment: [[1]] }
  orders: { assignment: [[2, 3, 4]] }
producers:
  checkout: { topic: orders, config: { acks: all } }
consumers:
  audit: { assign: [orders-0], start: manual, commit: none, config: { auto.offset.reset: latest } }
timeline:
  - { at: 1s, send: checkout, values: [m0], gets: ok }
  - { send: checkout, values: [m1], gets: ok }
  - { id: kill, crash: broker 2 }
  - { id: slow, hold: Fetch request, from: broker 4 }
  - { at: 11s, start: audit }                           # broker 3 is the leader by now
  - { wait: 4s }
  - { release: slow }
  - { wait: 3s }
variants:
  kafka-2-1: {}
  kafka-2-2: { kafka: "2.2" }
expect:
  - position(audit, orders-0) == 2
  - kafka-2-1: read(audit) == [m1]
  - kafka-2-2: read(audit) == []
ask:
  - question: >-
      In Kafka 2.1, m1 is committed just before the leader crashes. After the election, a new consumer starts at the
      latest offset. Can it receive m1?
    until: kill
    variant: kafka-2-1
    answers:
      - yes, the new leader reports an older offset: delivered(audit) == 1
      - no, m1 was committed before the consumer started: delivered(audit) == 0
    overlooked: A new leader starts with the high watermark that it knew as a follower.
    next: What does such an offset do to a calculation of consumer lag?
    next.answer: >-
      The calculated lag is too low and can be negative. Lag is the latest offset minus the committed offset, and a
      group may already have committed an offset above the outdated value.
show:
  - latest offset on the old leader: high_watermark(orders-0) at kill
  - high watermark on the new leader: high_watermark(orders-0) at 12s
  - old records read with auto.offset.reset=latest: read(audit)
plots:
  - High watermark on the leader: high_watermark(orders-0)
  - Old records read with auto.offset.reset=latest: delivered(audit)
