# Does a consumer notice that an unclean election has replaced records below its position?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KIP-320, position validation, truncation detection, consumer skips records, unclean leader election, Kafka
# keywords: 2.3
name: Before Kafka 2.3, a consumer could skip records after an unclean election
about: |
  Not before Kafka 2.3. The consumer is at offset 60 when a replica with 40 records wins an unclean election. The
  producer writes 30 more records, so offset 60 is valid again. The old consumer continues there and never receives the
  new records 40 to 59. From Kafka 2.3 on (KIP-320), the consumer asks the new leader where the epoch of its position
  ends, and moves back to offset 40.
kafka: "2.2"
topics:
  __consumer_offsets: { assignment: [[1]] }
  orders: { assignment: [[2, 3]], config: { unclean.leader.election.enable: true } }
producers:
  checkout: { topic: orders, config: { acks: 1, retries: 1000 } }
consumers:
  billing: { assign: [orders-0], process: manual, commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 1s, send: checkout, records: 40, gets: ok }
  - { at: 2s, hold: Fetch response, to: broker 3 }
  - { send: checkout, records: 20, gets: ok }
  - wait: isr(orders-0) == [2]
  - { poll: billing, timeout: 5s }
  - { id: kill, crash: broker 2 }
  - wait: leader(orders-0) == 3
  - { send: checkout, records: 30, gets: ok }
  - { poll: billing, timeout: 10s }
variants:
  kafka-2-2: {}
  kafka-2-3: { kafka: "2.3" }
expect:
  - lost(checkout) == 20
  - position(billing, orders-0) == 70
  - kafka-2-2: [delivered(billing) == 70, skipped(billing) == 20]
  - kafka-2-3: [delivered(billing) == 90, skipped(billing) == 0]
ask:
  - question: >-
      A consumer of Kafka 2.2 has read 60 records. An unclean election truncates the log to 40, and the producer writes
      30 new records. How many of these does the consumer receive?
    until: kill
    variant: kafka-2-2
    answers:
      - the last 10: delivered(billing) == 70
      - all 30: delivered(billing) == 90
      - none: delivered(billing) == 60
    overlooked: An offset alone does not show that the records below it have changed.
    next: What does the consumer of Kafka 2.3 store with its position?
    next.answer: >-
      The consumer stores the leader epoch of the last record that it consumed (KIP-320). After a leader change, it asks
      the new leader where that epoch ends. Here it detects the truncation and moves back to offset 40.
show:
  - records lost in the unclean election: lost(checkout)
  - new records skipped by the consumer: skipped(billing)
  - records delivered: delivered(billing)
plots: [values]
