# yaml-language-server: $schema=../scenario.schema.json
name: DeleteRecords moves the log start offset at once, and the next retention check deletes the segments
about: |
  The log start offset can be inside a segment, and the active segment stays. A consumer below the log start offset
  follows auto.offset.reset. A request below the log start offset has no effect, and one above the high watermark fails.
kafka: "4.3"
settle: 0s
cluster: { brokers: 1, controllers: 1, config: { log.retention.check.interval.ms: 2000, log.initial.task.delay.ms: 500 } }
topics:
  t: { partitions: 1, replication.factor: 1, config: { internal.segment.bytes: 730 } }
producers:                                                               # 73 bytes a batch
  w: { topic: t, key: sequence(5), key.size: 2B, value.size: 3B, config: { enable.idempotence: false, batch.size: 0 } }
consumers:
  first: { assign: [t-0], process: manual, config: { auto.offset.reset: earliest } }
  last: { assign: [t-0], process: manual, config: { auto.offset.reset: latest } }
  neither: { assign: [t-0], process: manual, config: { auto.offset.reset: none } }
timeline:
  - { send: w, records: 35 }
  - expect:
      - segments(t-0) == [[0, 730], [10, 730], [20, 730], [30, 365]]
  - { id: del13, delete_records: t-0, before: 13, gets: ok }
  - expect:
      - log_start(t-0) == 13
  - wait: 4.5s
  - expect:
      - segments(t-0) == [[10, 730], [20, 730], [30, 365]]
  - { delete_records: t-0, before: 5, gets: ok }
  - { delete_records: t-0, before: 36, gets: OFFSET_OUT_OF_RANGE }
  - expect:
      - log_start(t-0) == 13
  - { seek: first, to: 5 }
  - { poll: first, timeout: 2s, gets: ok }
  - { seek: last, to: 5 }
  - { poll: last, timeout: 2s, gets: ok }
  - { seek: neither, to: 5 }
  - { poll: neither, timeout: 2s, gets: OffsetOutOfRangeException }
  - expect:
      - first_offset(first/1, t-0) == 13
      - position(last/1, t-0) == 35
      - delivered(last) == 0
      - position(neither/1, t-0) == 5
  - { id: del-all, delete_records: t-0, before: -1, gets: ok }           # -1: the high watermark
  - expect:
      - log_start(t-0) == 35
  - wait: 4.5s
expect:
  - elapsed(del13, size(t-0) == 1825) < 2.1s                             # the next check; log start moved at once
  - elapsed(del-all, size(t-0) == 365) < 2.1s
  - log_end(t-0) == 35
  - segments(t-0) == [[30, 365]]                                         # below log start, yet on disk
