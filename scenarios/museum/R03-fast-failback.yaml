# Are leader epochs enough to keep replicas identical when the leadership moves away and back?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-279, KAFKA-6361, fast leader failover, log divergence, OffsetForLeaderEpoch, Kafka 0.11
name: Before Kafka 2.0, a fast failback could leave a follower with a diverged log
about: |
  Not in Kafka 0.11 to 1.1. Broker 3 leads briefly and writes x at offset 1, where broker 2 has a1. Broker 2 leads again
  before it has truncated. Broker 3 asks where the epoch of x ends. Broker 2 never had that epoch and returns the start
  of the next one, offset 3, so broker 3 keeps x. From Kafka 2.0 on (KIP-279), the response also names the leader's
  nearest epoch, and broker 3 truncates to the end of that epoch in its own log. acks=1 allows the loss of x in both
  releases.
kafka: "0.11"
topics:
  orders: { assignment: [[2, 3]] }
producers:
  checkout: { topic: orders, config: { acks: 1, retries: 1000 } }
timeline:
  - { at: 1s, send: checkout, values: [a0], gets: ok }
  - { id: slow, at: 2s, hold: Fetch response }
  - { hold: OffsetForLeaderEpoch request }
  - { send: checkout, values: [a1, a2], gets: ok }
  - { reassign: orders-0, to: [3, 2], gets: ok }
  - { elect: orders-0, gets: ok }
  - { wait: 500ms }
  - { send: checkout, values: [x], gets: ok }
  - { reassign: orders-0, to: [2, 3], gets: ok }
  - { elect: orders-0, gets: ok }
  - { wait: 500ms }
  - { send: checkout, values: [a3], gets: ok }
  - { heal: all }
  - { wait: 3s }
variants:
  kafka-0-11: {}
  kafka-2-0: { kafka: "2.0" }
expect:
  - values(orders-0) == [a0, a1, a2, a3]
  - isr(orders-0) == [2, 3]
  - kafka-0-11: ["values(orders-0 on broker 3) == [a0, x, a2, a3]", diverged(orders-0) == 1]
  - kafka-2-0: identical(orders-0)
ask:
  - question: >-
      In Kafka 0.11, the leadership moves from broker 2 to broker 3 and back. Each writes another record at offset 1,
      and no fetch succeeds in between. Does broker 3 remove its record?
    until: slow
    variant: kafka-0-11
    answers:
      - no, the logs stay different: diverged(orders-0) == 1
      - yes, it truncates by its leader epoch: diverged(orders-0) == 0
    overlooked: The leader never had the follower's epoch, and its response does not say so.
    next: What does the response contain from Kafka 2.0 on?
    next.answer: >-
      The response contains the leader's largest epoch that is not above the requested one, and the end offset of that
      epoch (KIP-279). The follower truncates to that offset or to the end of that epoch in its own log, whichever is
      lower.
plots: [values]
show:
  - log of the leader: values(orders-0)
  - log of the follower, broker 3: values(orders-0 on broker 3)
  - offsets at which the replicas differ: diverged(orders-0)
