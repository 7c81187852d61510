# The leader proposes an expansion between the response to its shrink and the metadata of that shrink.
name: metadata repeats the partition epoch
seed: 1905
cluster: { disk: { seek: 1ms }, brokers: 2, controllers: 2, combined: true, config: { log.cleaner.backoff.ms: 2000, log.retention.check.interval.ms: 2000, security.inter.broker.protocol: SSL, unclean.leader.election.enable: false, replica.lag.time.max.ms: 6000, log.segment.bytes: 1048576 } }
topics:
  a: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
  prices: { partitions: 2, config: { segment.ms: 1000, cleanup.policy: compact, min.cleanable.dirty.ratio: 0.1 } }
producers:
  ticker: { topic: prices, rate: 20/s, key: uniform(5), client: librdkafka, on.queue.full: fail }
consumers:
  g1: { topics: [a], members: 1, process: exp(2ms), commit: auto, config: { security.protocol: SSL, auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.interval.ms: 8000 } }
timeline:
  - { at: 7490ms, freeze: controller, for: 19s }
  - { at: 26625ms, fail_disk: controller 1, for: 35s }
