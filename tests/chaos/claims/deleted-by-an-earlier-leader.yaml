name: the final leader has records that an earlier leader deleted
duration: 30s
cluster: { brokers: 2, racks: [a, b], config: { replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector, log.cleaner.backoff.ms: 2000, log.retention.check.interval.ms: 2000, unclean.leader.election.enable: false, group.consumer.min.session.timeout.ms: 6000, group.consumer.min.heartbeat.interval.ms: 1000 } }
topics:
  a: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 2, replication.factor: 2, config: { min.insync.replicas: 1 } }
  trades: { partitions: 2, config: { segment.ms: 1000, retention.ms: 5000 } }
producers:
  trader: { topic: trades, rate: 10/s, key: uniform(5), transaction: { every: 5 records, abort: 30% }, config: { transactional.id: trader } }
consumers:
  g1: { rack: b, client: librdkafka, topics: [a, b], process: 1ms, commit: async, members: 2, config: { client.rack: b, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.interval.ms: 8000 } }
timeline:
  - { at: 12747ms, crash: coordinator of g1, for: 30s }
  - { at: 17331ms, restart: broker 1, down: 15s }
