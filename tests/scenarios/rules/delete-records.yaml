name: DeleteRecords on a compacted topic, above the high watermark, and below the log start
cluster: { brokers: 1, controllers: 1 }
topics:
  c: { partitions: 1, replication.factor: 1, config: { cleanup.policy: compact } }
  t: { partitions: 1, replication.factor: 1 }
producers: { w: { topic: t }, x: { topic: c } }
timeline:
  - { send: w, values: [a, b, c, d] }
  - { send: x, batches: [[[k, v]]] }
  - { delete_records: c, before: 1, gets: POLICY_VIOLATION }
  - { delete_records: t, before: 9, gets: OFFSET_OUT_OF_RANGE }
  - { delete_records: t, before: 3, gets: ok }
  - { delete_records: t, before: 1, gets: ok }
  - { delete_records: t, before: end, gets: ok }
expect:
  - log_start(t-0) == 4
