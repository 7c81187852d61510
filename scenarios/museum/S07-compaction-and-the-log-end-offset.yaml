# Compaction has removed the last records of a log. Can a new replica still catch up?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: KAFKA-17076, log cleaner, log end offset, empty batch, reassignment stuck, replica never joins the ISR
name: Before Kafka 4.0, a new replica could not reach the log end offset of a compacted log
about: |
  Not always before Kafka 4.0 (KAFKA-17076). A follower learns offsets only from batches. Here a power loss leaves the
  active segment empty. The topic is then switched to compaction, which removes all its records because they have no
  key. A new replica has nothing to fetch, stays at offset 0 and does not join the ISR. From Kafka 4.0 on, the cleaner
  keeps the last batch of a pass without its records, and that batch brings the new replica to the log end offset.
  The fix was also added to the 3.9 branch after 3.9.1, which is the release that runs here.
settle: 0s
cluster: { brokers: 2, config: { log.cleaner.backoff.ms: 500 } }
topics:
  events: { assignment: [[1]], config: { segment.ms: 1000 } }
producers:
  web: { topic: events, config: { enable.idempotence: false } }
timeline:
  - { send: web, records: 10 }
  - wait: 2s
  - { send: web, records: 1 }                      # this record rolls the segment, and is not flushed
  - { power_loss: broker 1, for: 1s }
  - wait: 20s
  - { alter_config: events, set: { cleanup.policy: compact } }
  - wait: 2s
  - { id: move, reassign: events-0, to: [1, 2] }
  - wait: 10s
variants:
  kafka-3-9: { kafka: "3.9" }
  kafka-4-0: { kafka: "4.0" }
expect:
  - kafka-3-9: [log_end(events-0 on broker 2) == 0, count(isr(events-0)) == 1]
  - kafka-4-0: [log_end(events-0 on broker 2) == 10, count(isr(events-0)) == 2]
  - log_end(events-0) == 10
show:
  - log end offset of the leader: log_end(events-0)
  - log end offset of the new replica: log_end(events-0 on broker 2)
ask:
  - question: In Kafka 3.9, a leader's log ends at offset 10 and has no batch left. Where does the log of a new replica end?
    until: move
    variant: kafka-3-9
    answers:
      - at offset 10, like the leader's: log_end(events-0 on broker 2) == 10
      - at offset 0: log_end(events-0 on broker 2) == 0
    overlooked: A follower takes its log end offset from the batches that it fetches.
    next: What happens to the new replica when a producer writes the next record?
    next.answer: >-
      The new replica fetches that batch, which has offset 10, so its log end offset jumps to 11. It has then caught up
      and joins the ISR, and the reassignment completes.
plots:
  - Log end offset, leader: log_end(events-0 on broker 1)
  - Log end offset, new replica: log_end(events-0 on broker 2)
