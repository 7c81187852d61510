# What happens to a follower that misses two leader elections?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-320, KAFKA-6880, zombie follower, FENCED_LEADER_EPOCH, log divergence, fetch fencing, Kafka 2.0
name: Before Kafka 2.1, a follower that missed two elections could keep truncated records
about: |
  In Kafka 2.0 its log can diverge. Broker 3 has a1 and gets no more requests from the controller. Broker 4 becomes the
  leader without a1, so broker 2 replaces a1 with b1. Then broker 2 leads again and accepts the next fetch of broker 3,
  which appends b2 after a1. The last epochs of both logs now match, so no later truncation finds the difference. From
  Kafka 2.1 on (KIP-320), a fetch has a leader epoch. The leader rejects the outdated one, and broker 3 must truncate
  first.
kafka: "2.0"
cluster: { brokers: 4 }                                 # broker 1 is the controller
topics:
  orders: { assignment: [[2, 3, 4]] }
producers:
  checkout: { topic: orders, config: { acks: 1, retries: 1000 } }
timeline:
  - { at: 1s, send: checkout, values: [a0], gets: ok }
  - { at: 2s, hold: Fetch response, from: broker 2, to: broker 4 }
  - { send: checkout, values: [a1], gets: ok }
  - { id: zombie, hold: LeaderAndIsr request, to: broker 3 }
  - { reassign: orders-0, to: [4, 2, 3], gets: ok }
  - { elect: orders-0, gets: ok }
  - { wait: 500ms }
  - { send: checkout, values: [b1], gets: ok }
  - { send: checkout, values: [b2], gets: ok }
  - { wait: 2s }
  - { reassign: orders-0, to: [2, 4, 3], gets: ok }
  - { elect: orders-0, gets: ok }
  - { wait: 3s }
  - { heal: all }
  - { wait: 3s }
variants:
  kafka-2-0: {}
  kafka-2-1: { kafka: "2.1" }
expect:
  - values(orders-0) == [a0, b1, b2]
  - isr(orders-0) == [2, 3, 4]
  - kafka-2-0: ["values(orders-0 on broker 3) == [a0, a1, b2]", diverged(orders-0) == 1]
  - kafka-2-1: identical(orders-0)
ask:
  - question: >-
      In Kafka 2.0, a follower does not learn that its leader was replaced, truncated a record and was elected again. It
      keeps fetching. Later it learns of both elections. Are the logs identical in the end?
    until: zombie
    variant: kafka-2-0
    answers:
      - no, it keeps the truncated record: diverged(orders-0) == 1
      - yes, it truncates when it learns of the elections: diverged(orders-0) == 0
    overlooked: It has appended a record of the newer epoch, so the ends of both logs match.
    next: Which error does its fetch get in Kafka 2.1?
    next.answer: >-
      The fetch gets FENCED_LEADER_EPOCH, because it carries an outdated leader epoch. The follower must first learn the
      current epoch and truncate its log. Only then can it fetch again.
plots: [values]
show:
  - log of the leader: values(orders-0)
  - log of the follower, broker 3: values(orders-0 on broker 3)
  - offsets at which the replicas differ: diverged(orders-0)
