name: A cut removes whole batches and leaves the rest of a torn one, and a few zeros do not stop a clean start
settle: 0s
cluster: { brokers: 1 }
topics: { t: { assignment: [[1], [1], [1], [1]], config: { internal.segment.bytes: 730 } } }
producers:                                         # 73 bytes a batch
  w: { topic: t, partition: round_robin, key: sequence(5), key.size: 2B, value.size: 3B, config: { enable.idempotence: false, batch.size: 0 } }
timeline:
  - { send: w, records: 48 }
  - { shutdown: broker 1 }
  - { damage: broker 1, partition: t-0, cut: 146B }
  - { damage: broker 1, partition: t-1, cut: 200B }
  - { damage: broker 1, partition: t-1, cut: 100B }
  - { damage: broker 1, partition: t-2, cut: 1MB }
  - { damage: broker 1, partition: t-3, append: 17B }
  - { start: broker 1 }
  - wait: offline() == 0
    within: 20s
expect:
  - log_end(t) == [10, 7, 0, 12]
  - size(t) == [730, 576, 0, 893]
  - lost(w) == 19
