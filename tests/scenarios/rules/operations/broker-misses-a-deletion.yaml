name: A broker that was away deletes its old replica, although the name exists again
duration: 70s
cluster: { config: { default.replication.factor: 3, num.partitions: 2 } }
topics:
  t: { assignment: [[1, 2, 3], [2, 1, 3]], preload: { records: 5000 } }
producers:
  p: { topic: t, rate: 20/s, key: uniform(20) }
  quick: { topic: t, rate: 20/s, key: uniform(20), config: { acks: 1 } }
timeline:
  - { id: away, at: 5s, cut: broker 1, from: controller, for: 25s }
  - { at: 6s, delete_topic: t }
variants:
  cut-off: {}
  frozen: { timeline: [{ at: 5s, freeze: broker 1, for: 25s }, { at: 20s, delete_topic: t }] }
  crashed: { timeline: [{ at: 5s, crash: broker 1, for: 25s }, { at: 20s, delete_topic: t }] }
expect:
  - log_end(t-0 on broker 1) < 2000
  - isr(t-0) == [1, 2, 3]
  - isr(t-1) == [1, 2, 3]
  - lost(p) == 0
