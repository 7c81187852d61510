name: a record that the serving replica had compacted is not skipped
duration: 30s
settle: 0s
cluster:
  brokers: 2
  config: { log.cleaner.backoff.ms: 300, auto.leader.rebalance.enable: false }
  # The first pass of a cleaner has a random time within its backoff. With a year, broker 2 does not clean in the run.
  brokers.config: { 2: { log.cleaner.backoff.ms: 31536000000 } }
topics:
  t: { assignment: [[1, 2]], config: { cleanup.policy: compact, segment.ms: 1000, min.cleanable.dirty.ratio: 0.01 } }
producers: { p: { topic: t } }
consumers: { g: { assign: [t-0], commit: none, start: 10s, config: { auto.offset.reset: earliest } } }
timeline:
  - { send: p, batches: [[[z, v]], [[a, old]], [[a, new]]] }
  - { at: 3s, send: p, batches: [[[b, v]]] }
  - { at: 15s, shutdown: broker 1 }
expect:
  - delivered(g) == 3
  - offsets(t-0) == [0, 1, 2, 3]
  - skipped(g) == 0
