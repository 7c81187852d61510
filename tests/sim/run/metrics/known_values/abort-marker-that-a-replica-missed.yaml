# Broker 2 is down while the abort marker is written and compacted away. It then serves the record as committed.
name: an aborted record counts although the serving replica lacks the marker
duration: 60s
cluster: { config: { log.cleaner.backoff.ms: 300, auto.leader.rebalance.enable: false } }
topics:
  t:
    assignment: [[1, 2]]
    config: { cleanup.policy: compact, segment.ms: 1000, min.cleanable.dirty.ratio: 0.01, delete.retention.ms: 1000 }
producers:
  p: { topic: t, config: { transactional.id: p } }
  fill: { topic: t, rate: 2/s, key: sequence(1000) }
consumers:
  late:
    assign: [t-0]
    commit: none
    start: 50s
    config: { isolation.level: read_committed, auto.offset.reset: earliest }
  early: { assign: [t-0], commit: none, config: { isolation.level: read_committed, auto.offset.reset: earliest } }
  dirty: { assign: [t-0], commit: none, config: { auto.offset.reset: earliest } }
timeline:
  - { begin: p }
  - { send: p, batches: [[[a, x]]] }
  - { at: 3s, shutdown: broker 2, for: 33s }
  - { at: 8s, abort: p }
  - { at: 15s, send: p, batches: [[[b, y]]], transaction: commit }
  - { at: 45s, shutdown: broker 1 }
expect:
  - aborted_reads(late) == 1
  - aborted_reads(early) == 0
  - skipped(early) == 0
  - aborted_reads(dirty) == 0 at 7s
  - aborted_reads(dirty) == 1 after 9s
  - anomalies(aborted-read) == 1 after 50s
  - anomalies(aborted-read) == 0 before 50s
