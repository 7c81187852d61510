name: a custom partitioner pins keys, spreads keys in turn, and hashes the others
duration: 12s
topics: { t: { partitions: 4 }, u: { partitions: 4 } }
producers:
  table: { topic: t, rate: 100/s, count: 400, key: sequence(4), partition: { k0: [0, 1], k1: 2, others: [3] } }
  pins: { topic: u, rate: 100/s, key: sequence(2), partition: { k0: 1, k1: 2 }, config: { metadata.max.age.ms: 1000 } }
  hashes: { topic: u, rate: 100/s, key: sequence(20), partition: { k0: 1 }, config: { metadata.max.age.ms: 1000 } }
timeline:
  - { at: 2s, add_partitions: u, to: 7 }
expect:
  - log_end(t-0) == 50
  - log_end(t-1) == 50
  - log_end(t-2) == 100
  - log_end(t-3) == 200
  - split_keys(table) == 1
  - split_keys(pins) == 0
  - split_keys(hashes) > 5
