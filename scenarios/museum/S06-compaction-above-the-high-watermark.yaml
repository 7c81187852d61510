# Can log compaction remove a committed value because of a record that is never committed?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KAFKA-13194, log cleaner, high watermark, compaction loses a key, truncation, replica divergence
name: Before Kafka 3.1, compaction above the high watermark could lose a key
about: |
  It could before Kafka 3.1 (KAFKA-13194). The follower stalls, and the leader takes a new value for key anna with
  acks=1. The log cleaner removes the old, committed value. The leader then crashes, and later truncates the new value,
  which the new leader never had. Its replica now has no value for anna, and consumers see that once it leads again.
  From Kafka 3.1 on, the cleaner stops at the high watermark.
settle: 0s
cluster: { brokers: 2, zookeeper: 1, config: { log.cleaner.backoff.ms: 500 } }
topics:
  users: { assignment: [[1, 2]], config: { cleanup.policy: compact, segment.ms: 1000, min.cleanable.dirty.ratio: 0.1 } }
producers:
  registry: { topic: users, config: { acks: 1, enable.idempotence: false } }
consumers:
  cache: { assign: [users-0], start: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: registry, batches: [[[anna, old]], [[bert, old]]] }
  - wait: 2s
  - { id: stall, freeze: broker 2, for: 6s }
  - wait: 1s
  - { send: registry, batches: [[[anna, new]]] }
  - wait: 1.5s
  - { send: registry, batches: [[[carl, new]]] }   # this record rolls the segment
  - wait: 2s
  - { crash: broker 1 }
  - wait: leader(users-0) == 2
  - { start: broker 1 }
  - wait: under_replicated() == 0
  - { elect: users, type: preferred }
  - wait: 1s
  - { start: cache }
  - wait: 5s
variants:
  kafka-3-0: { kafka: "3.0" }
  kafka-3-1: { kafka: "3.1" }
expect:
  - kafka-3-0: table(cache, anna) == none
  - kafka-3-1: table(cache, anna) == old
  - table(cache, bert) == old
  - leader(users-0) == 1
show:
  - value of key anna, whose update was truncated after compaction: table(cache, anna)
  - value of key bert, which had no update: table(cache, bert)
ask:
  - question: >-
      In Kafka 3.0, a leader compacts a key whose newest value is not replicated yet. It later truncates that value.
      Which value does its replica have?
    until: stall
    variant: kafka-3-0
    answers:
      - the old value, which was committed: table(cache, anna) == old
      - no value: table(cache, anna) == none
    overlooked: Compaction has already removed the old value, and the follower fetches only from its log end offset.
    next: Why does the other replica still have the old value?
    next.answer: >-
      The other replica never received the new value, so the old value is still the latest one in its log. Each broker
      compacts its own replica, and removals by the log cleaner are not replicated.
plots: [values]
