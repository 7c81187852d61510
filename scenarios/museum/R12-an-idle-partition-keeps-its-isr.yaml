# Does a follower that stops fetching leave the ISR of an idle partition?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KAFKA-7152, idle partition, ISR shrink, replica.lag.time.max.ms, stalled follower, Kafka 2.1
name: From Kafka 2.1 on, a stalled follower stays in the ISR until a record arrives
about: |
  Not from Kafka 2.1 on (KAFKA-7152). A follower with the leader's log end offset counts as in sync, however long it has
  not fetched. Here it stalls for 25 s, with replica.lag.time.max.ms=10000. The next record then waits only for the next
  ISR check, at most 5 s, because the follower's time is already over. Kafka 2.0 removes the follower while the
  partition is idle, so the record does not wait.
kafka: "2.0"
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, config: { acks: all } }
timeline:
  - { id: stall, at: 1s, hold: Fetch request, from: broker 3 }
  - { id: write, at: 26s, send: checkout, records: 1, gets: ok }
variants:
  kafka-2-0: {}
  kafka-2-1: { kafka: "2.1" }
expect:
  - isr_shrinks(orders-0) == 1
  - kafka-2-0: ["isr(orders-0) == [1, 2] at 25s", "latency(checkout, max) < 100ms"]
  - kafka-2-1: ["isr(orders-0) == [1, 2, 3] at 25s", "latency(checkout, max) < 5.1s"]
ask:
  - question: >-
      In Kafka 2.1, a follower of an idle partition has not fetched for 24 s. replica.lag.time.max.ms is 10 s. Is it in
      the ISR?
    until: stall
    variant: kafka-2-1
    answers:
      - yes, it has all records: "isr(orders-0) == [1, 2, 3] at 25s"
      - no, its time is over: "isr(orders-0) == [1, 2] at 25s"
    overlooked: The time counts only for a follower that is behind the leader's log end.
    next: How long does the first record wait?
    next.answer: >-
      The record waits until the leader's next ISR check, at most 5 s here (half of replica.lag.time.max.ms). The
      follower has already exceeded the 10 s, so that check removes it.
plots: [availability]
show:
  - ISR at 25 s, before the record arrives: isr(orders-0) at 25s
  - produce latency of the record: latency(checkout, max)
