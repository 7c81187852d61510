# One producer's clock is 30 days ahead. What happens to retention?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: clock skew, future timestamp, retention not working, message.timestamp.after.max.ms, INVALID_TIMESTAMP
# keywords: KIP-937, KIP-1030, CreateTime, disk fills up
name: One record with a future timestamp stops time-based retention, unless the broker rejects it
about: |
  Retention uses the largest timestamp in a segment, and stops at the first segment that has not expired. Kafka 3.9
  accepts any timestamp by default. One record that is 30 days ahead therefore keeps its segment and all later ones for
  30 days. From Kafka 4.0 on, message.timestamp.after.max.ms is one hour by default. The broker rejects the record with
  INVALID_TIMESTAMP, and retention continues.
start: warm
duration: 3min
settle: 0s
cluster: { brokers: 1, config: { log.retention.check.interval.ms: 10000 } }
topics:
  events: { assignment: [[1]], config: { retention.ms: 30000, segment.ms: 10000 } }
producers:
  web: { topic: events, rate: 5/s }
  device: { topic: events, timestamps: +30d }
timeline:
  - { id: skewed, at: 20s, send: device, records: 1 }
variants:
  kafka-3-9: { kafka: "3.9" }
  kafka-4-0: { kafka: "4.0" }
expect:
  - kafka-3-9: [failed(device) == 0, log_start(events-0) between 90 and 102]
  - kafka-4-0: [failed(device) == 1, log_start(events-0) > 600]
show:
  - log start offset: log_start(events-0)
  - log end offset: log_end(events-0)
plots:
  - Records in the log: log_end(events-0) - log_start(events-0)
  - Records rejected for a future timestamp: failed(device)
ask:
  - question: >-
      A topic has retention.ms=30000. After 100 records it gets one record whose timestamp is 30 days ahead, and then
      800 normal records. Which records does Kafka 3.9 delete?
    until: skewed
    variant: kafka-3-9
    answers:
      - all segments that are older than 30 s: log_start(events-0) > 600
      - only the segments before that record: log_start(events-0) < 150
    overlooked: Retention deletes only from the start of the log, and stops at a segment that has not expired.
    next: Which topic setting makes retention independent of the clocks of producers?
    next.answer: >-
      message.timestamp.type=LogAppendTime does that. The broker then stamps each batch with its own time, and retention
      uses that time. Consumers no longer see the producer's timestamp.
