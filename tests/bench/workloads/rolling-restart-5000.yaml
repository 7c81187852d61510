# Half of rolling-restart-10000.yaml.
name: a rolling restart of 100 brokers with 5,000 partitions
settle: 0s
cluster:
  brokers: 100
  # Short sessions and fast machines keep the run short. Most events are the fetches of idle followers.
  config: { broker.session.timeout.ms: 600, broker.heartbeat.interval.ms: 200 }
  host: { start: 100ms, stop: 100ms, log.open: 1ms, log.close: 1ms, replica.change: 100us }
topics: { t: { partitions: 5000 } }
producers: { p: { topic: t, rate: 10/s, key: uniform(100000), config: { batch.size: 1024 } } }
timeline:
  - { at: 1s, restart: all brokers, one_by_one: true, next.when: under_replicated() == 0 }
  - wait: under_replicated() == 0
expect:
  - lost(p) == 0
  - under_replicated() == 0
