# yaml-language-server: $schema=../scenario.schema.json
name: One record with a future timestamp keeps its segment and all later ones
about: |
  Retention uses the largest timestamp of a segment and deletes only from the start of the log. Offset 14 is 50 minutes
  ahead and lies in the second of four segments. Only the first segment is deleted. Offsets 20 to 29 stay, although they
  are two hours old and retention.ms is one hour.
kafka: "4.3"
settle: 0s
cluster: { brokers: 1, controllers: 1, config: { log.retention.check.interval.ms: 2000, log.initial.task.delay.ms: 500 } }
topics:
  t: { partitions: 1, replication.factor: 1, config: { internal.segment.bytes: 730 } }
producers:                                                               # 73 bytes a batch
  old: { topic: t, key: sequence(5), key.size: 2B, value.size: 3B, timestamps: -2h, config: { enable.idempotence: false, batch.size: 0 } }
  ahead: { topic: t, key: sequence(5), key.size: 2B, value.size: 3B, timestamps: +50min, config: { enable.idempotence: false, batch.size: 0 } }
  now: { topic: t, key: sequence(5), key.size: 2B, value.size: 3B, config: { enable.idempotence: false, batch.size: 0 } }
timeline:
  - { send: old, records: 14 }
  - { send: ahead, records: 1 }
  - { send: old, records: 15 }
  - { send: now, records: 5 }
  - { id: set, alter_config: t, set: { retention.ms: 3600000 } }         # recorded: from the start; a check while the log is written would empty it
  - wait: log_start(t-0) == 10
    within: 2.2s
  - wait: 5s                                                             # two more checks
expect:
  - log_start(t-0) == 10
  - segments(t-0) == [[10, 730], [20, 730], [30, 365]]
  - removed(old) == 10
