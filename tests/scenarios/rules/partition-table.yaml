name: a custom partitioner pins keys, spreads keys in turn, and hashes the others
duration: 12s
topics: { t: { partitions: 4 } }
producers:
  p: { topic: t, rate: 100/s, count: 400, key: sequence(4), partition: { k0: [0, 1], k1: 2, others: [3] } }
variants:
  table: {}
  pinned-keys-stay:
    producers.p: { topic: t, rate: 100/s, key: sequence(2), partition: { k0: 1, k1: 2 }, config: { metadata.max.age.ms: 1000 } }
    timeline: [{ at: 2s, add_partitions: t, to: 7 }]
  hashed-keys-move:
    producers.p: { topic: t, rate: 100/s, key: sequence(20), partition: { k0: 1 }, config: { metadata.max.age.ms: 1000 } }
    timeline: [{ at: 2s, add_partitions: t, to: 7 }]
expect:
  - table: [log_end(t-0) == 50, log_end(t-1) == 50, log_end(t-2) == 100, log_end(t-3) == 200, split_keys(p) == 1]
  - pinned-keys-stay: [log_end(t-1) == 600, log_end(t-2) == 600, split_keys(p) == 0]
  - hashed-keys-move: split_keys(p) > 5
