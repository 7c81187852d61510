name: Overlapping stops, a slow disk, and the rules of sarama and KafkaJS
start: warm
duration: 14s
settle: 20s
cluster: { host: { start: 200ms }, config: { broker.session.timeout.ms: 1000, broker.heartbeat.interval.ms: 100 } }
topics: { events: {}, jobs: { partitions: 3 }, files: {} }
outside: { app: {} }
producers:
  go: { topic: jobs, rate: 10/s, on.refused: use_retry, config: { acks: 1, linger.ms: 0, retries: 100 } }
  bulk: { topic: jobs, rate: max, count: 1500, value.size: 10B }
  upload: { topic: files, instances: 3, rate: 5/s, value.size: 100KB, stop: 3s }
consumers:
  node: { topics: [jobs], heartbeats: between_records, commit: sync, process: 2ms }
  slow: { topics: [jobs], commit: sync, process: 5ms }
timeline:
  - { at: 500ms, slow_disk: all brokers, by: 200x, for: 2s }
  - { at: 1s, shutdown: slow/1 }
  - { at: 1.2s, crash: slow/1, for: 1s }
  - { at: 2s, shutdown: node/1, for: 1s }
  - { at: 6s, crash: all brokers, for: 4s }
