# A group resets its offset twice over the same deleted records. They count once.
name: chaos 31000003825
seed: 31000003825
start: warm
duration: 43s
settle: 10min
kafka: "2.0"
cluster: { brokers: 3, zookeeper: 1, config: { log.cleaner.backoff.ms: 2000, log.retention.check.interval.ms: 2000, unclean.leader.election.enable: false, replica.lag.time.max.ms: 6000 } }
topics:
  a: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 3, replication.factor: 1, config: { min.insync.replicas: 1 } }
  prices: { partitions: 2, config: { segment.ms: 1000, retention.ms: 3000 } }
producers:
  p1: { topic: a, rate: 100/s, config: { acks: 1, enable.idempotence: false, linger.ms: 20 } }
  p2: { topic: b, rate: poisson(100/s), key: uniform(20), config: { acks: all, enable.idempotence: true, batch.size: 1000, retries: 1 } }
  ticker: { topic: prices, rate: 20/s, key: uniform(5) }
consumers:
  g1: { topics: [a], members: 1, process: 1ms, commit: async, config: { auto.offset.reset: earliest } }
  g2: { topics: [a, b], members: 2, process: 1ms, commit: before, config: { auto.offset.reset: earliest, max.poll.interval.ms: 8000 } }
  board: { topics: [prices], config: { auto.offset.reset: earliest } }
timeline:
  - { at: 0ms, add_broker: 50 }
  - { wait: 300ms }
  - { remove_broker: 50 }
  - { at: 645ms, cut: controller, from: zookeeper, for: 1s }
  - { at: 2162ms, fail_disk: broker 3, for: 25s }
  - { at: 10371ms, fill_disk: followers of b-2, for: 6s }
  - { at: 11965ms, isolate: board, for: 26s }
  - { at: 17817ms, cut: random follower of b-1, from: zookeeper, for: 4s }
  - { at: 21828ms, power_loss: broker 2, for: 19s }
  - { at: 41376ms, fail_disk: random follower of b-1, for: 2s }
monitoring:
  every: 15s
  collection: all
  alerts: { UnderReplicatedPartitions: { for: 2s, threshold: 1 }, Custom: { when: "alerts_fired() > 0", for: 3s } }
