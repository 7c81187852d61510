# Why is the changelog of a state store a compacted topic?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: changelog topic, log compaction, Kafka Streams, state store, restore time, rebuild a cache from a topic
# keywords: commit log, catch up from the log, segment.bytes
name: With compaction, the restore time depends on the number of keys and not on the number of updates
about: |
  A restore needs only the latest value of each key. Here a changelog holds 100,000 updates of 1,000 keys, and an
  instance without local state starts. Without compaction, it applies every update, which takes about 5 s. With
  compaction, it applies one record for each key, plus those in the active segment, which the log cleaner skips. A topic
  that deletes by age is no alternative, because it would drop the keys that have not changed for a long time.
duration: 30s
cluster: { config: { log.cleaner.backoff.ms: 1000 } }
topics:
  clicks: {}
  totals: {}
  counter-changelog:
    config: { cleanup.policy: compact, segment.bytes: 1048576 }
    preload: { records: 100000, batch: 500, key: sequence(1000) }
producers: { web: { topic: clicks, rate: 10/s, key: uniform(50) } }
pipelines:
  counter:
    from: [clicks]
    to: totals
    start: 15s
    state.store: { restore.process: 50us }
    config: { auto.offset.reset: earliest }
variants:
  compacted: {}
  not-compacted: { topics.counter-changelog.config.cleanup.policy: delete }
expect:
  - compacted: [restored_records(counter) between 1000 and 11000, restore_time(counter) < 1s]
  - not-compacted: [restored_records(counter) == 100000, restore_time(counter) between 5s and 6s]
show:
  - changelog records restored: restored_records(counter)
  - restore time: restore_time(counter)
ask:
  - question: >-
      A compacted changelog has received 100,000 updates of 1,000 keys. How many records does a new instance restore?
    variant: compacted
    answers:
      - exactly 1,000: restored_records(counter) == 1000
      - a few thousand: restored_records(counter) between 1001 and 20000
      - all 100,000: restored_records(counter) == 100000
    overlooked: The log cleaner keeps one record for each key, but it never compacts the active segment.
    next: What happens to a restore while the changelog partition has no leader?
    next.answer: >-
      The restore waits until the partition has a leader again, because it needs the end offset and the records from
      that leader. The task processes no input during that time, so its consumer lag grows.
plots: [values]
