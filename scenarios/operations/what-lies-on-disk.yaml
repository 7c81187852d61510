# How is a partition stored on a broker's disk, and how much data does retention.bytes keep?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: log segments, retention.bytes, segment.bytes, storage layout, size-based retention, disk usage
# keywords: active segment, partition larger than retention.bytes, log.retention.check.interval.ms
name: Retention deletes whole segments, so the log start offset advances in steps
about: |
  Partition orders-0 is a directory with one log file per segment (segment.bytes, here 1 MiB), named after its first
  offset. The broker appends only to the last one, the active segment. retention.bytes applies to each partition. The
  broker deletes the oldest segment only if at least retention.bytes remain without it. It checks every
  log.retention.check.interval.ms (5 min by default, here 10 s). A partition can therefore exceed the limit by one
  segment plus the data written between two checks.
start: warm
duration: 60s
settle: 0s
cluster: { config: { log.retention.check.interval.ms: 10000 } }
topics: { orders: { assignment: [[1, 2, 3]], config: { segment.bytes: 1048576, retention.bytes: 5242880 } } }
producers: { shop: { topic: orders, rate: 200/s, value.size: 1KB } }
expect:
  - max(size(orders-0)) between 6MB and 9MB
  - size(orders-0) > 5242880B
  - log_start(orders-0) > 0
  - max(size(orders-0)) < 8.4MB  # 5 MiB, one segment and 10 s of traffic
  - acked(shop) between 11900 and 12000
show:
  - segments (first offset, bytes): segments(orders-0)
  - bytes on disk at the end: size(orders-0)
  - max bytes on disk: max(size(orders-0))
plots: [offsets]
ask:
  - question: >-
      retention.bytes is 5 MiB, and a producer writes 12 MB to one partition. How much data is on the disk at the end?
    answers:
      - exactly 5 MiB: size(orders-0) == 5242880B
      - less than 5 MiB: size(orders-0) < 5242880B
      - more than 5 MiB: size(orders-0) > 5242880B
    overlooked: Retention deletes only whole segments, and only if at least retention.bytes remain afterwards.
    next: How much disk space does the same setting allow for a topic with 100 partitions?
    next.answer: >-
      retention.bytes applies to each partition, so the topic keeps about 500 MiB, or 1,500 MiB with three replicas.
      Each replica can also exceed its limit by one segment plus the data written between two retention checks.
