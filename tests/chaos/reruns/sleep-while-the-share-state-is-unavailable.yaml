# The acknowledgements wait for __share_group_state, which is below min.insync.replicas. The locks expire without the
# sleep as well.
name: sleep while the share state is unavailable
seed: 10750000040
cluster: { brokers: 2, network: { between.racks: +5ms, clients: +10ms }, config: { unclean.leader.election.enable: false, replica.lag.time.max.ms: 2000, queued.max.requests: 2, group.consumer.min.session.timeout.ms: 6000, group.consumer.min.heartbeat.interval.ms: 1000 } }
topics:
  a: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p1: { client: librdkafka, topic: a, rate: poisson(30/s), config: { acks: 1, enable.idempotence: false, batch.num.messages: 3 } }
consumers:
  g1: { share: true, topics: [a], members: 2, process: 1ms, on.failure: { fail: 2%, then: reject }, config: { share.auto.offset.reset: earliest, share.acknowledgement.mode: explicit, share.record.lock.duration.ms: 15000 } }
timeline:
  - { at: 6664ms, crash: broker 1, for: 11s }
  - { at: 11509ms, sleep: g1/2, for: 34s }
