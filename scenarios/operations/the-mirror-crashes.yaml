# What happens to the second cluster when MirrorMaker 2 crashes?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: MirrorMaker 2, MM2, Kafka Connect, source connector, offset.flush.interval.ms, exactly.once.source.support
# keywords: duplicates, at-least-once, geo-replication, second cluster
name: After a crash, the mirror replicates up to 60 s of records again
about: |
  MirrorMaker 2 saves its position every 60 s (offset.flush.interval.ms). It crashes 30 s after a save, so the new
  process writes about 3,000 records to the second cluster again. The producer's idempotence does not prevent this,
  because the mirror is another producer. From then on, the same record has different offsets in the two clusters.
  With exactly.once.source.support, the mirror writes the records and its position in one transaction.
start: warm
duration: 100s
topics:
  orders: {}
producers:
  checkout: { topic: orders, rate: 100/s }
mirror: { topics: [orders] }
timeline:
  - { id: kill, at: 90s, crash: mirror, for: 5s }
variants:
  default: {}
  save-every-7s: { mirror.config: { offset.flush.interval.ms: 7000 } }
  exactly-once: { mirror.config: { exactly.once.source.support: enabled } }
show:
  - duplicates in the second cluster: mirror_duplicates(orders)
expect:
  - default: [mirror_duplicates(orders) between 2980 and 3010]
  - save-every-7s: [mirror_duplicates(orders) between 580 and 610]
  - exactly-once: [mirror_duplicates(orders) == 0]
  - mirrored(orders) - mirror_duplicates(orders) == acked(checkout)
  - max(mirror_lag(orders)) between 490 and 530
ask:
  - question: MirrorMaker 2 crashes and restarts 5 s later. What does the second cluster contain afterwards?
    until: kill
    variant: default
    answers:
      - all records, some of them twice: mirrored(orders) > acked(checkout)
      - each record exactly once: mirrored(orders) == acked(checkout)
      - a gap of 5 s: mirrored(orders) < acked(checkout)
    overlooked: The mirror resumes from its last saved position, so its delivery is at least once.
    next: Why can a group not reuse its committed offsets in the second cluster?
    next.answer: >-
      The same record can have different offsets in the two clusters, here because the mirror wrote duplicates. An old
      offset then points to another record. The group must use translated offsets from the checkpoints of MirrorMaker 2.
plots:
  - Duplicates in the second cluster: mirror_duplicates(orders)
