# The new leader compacted its log as a follower. These records belong to the finding on compaction, too.
name: A follower with a compacted log becomes the leader
topics:
  a: { replication.factor: 2 }
  prices: { partitions: 2, config: { segment.ms: 1000, cleanup.policy: compact, min.cleanable.dirty.ratio: 0.1 } }
producers:
  ticker: { topic: prices, rate: 20/s, key: uniform(5), client: librdkafka }
timeline:
  - { at: 12846ms, fail_disk: followers of a-0, for: 1s }
