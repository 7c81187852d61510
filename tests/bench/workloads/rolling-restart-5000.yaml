# Half of rolling-restart-10000.yaml.
name: a rolling restart of 100 brokers with 5,000 partitions
settle: 0s
cluster:
  brokers: 100
  # Short sessions keep the run short. Most events are the fetches of idle followers.
  config: { broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500 }
  host: { start: 500ms }
topics: { t: { partitions: 5000 } }
producers: { p: { topic: t, rate: 10/s, key: uniform(100000), config: { batch.size: 1024 } } }
timeline:
  - { at: 1s, restart: all brokers, one_by_one: true, next.when: under_replicated() == 0 }
expect:
  - lost(p) == 0
  - under_replicated() == 0
