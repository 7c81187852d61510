name: the start offset of a share group passes the offsets that compaction has removed
cluster: { config: { log.cleaner.backoff.ms: 500 } }
topics: { t: { partitions: 1, config: { cleanup.policy: compact, internal.segment.bytes: 200, min.cleanable.dirty.ratio: 0.01 } } }
producers: { p: { topic: t, config: { enable.idempotence: false } } }
consumers:
  s: { topics: [t], share: true, start: 3s, config: { share.auto.offset.reset: earliest } }
timeline:
  - { send: p, batches: [[[a, a1]], [[b, b1], [a, a2], [c, c1]], [[d, d1]], [[a, a3]], [[d, d2]], [[e, e1]], [[f, f1]], [[g, g1]]] }
  - { wait: 12s }
expect:
  - read(s) == [b1, c1, a3, d2, e1, f1, g1]
  - start_offset(s, t-0) == 10
