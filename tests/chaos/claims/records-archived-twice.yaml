# A new leader delivers archived records again, and they are archived a second time. They count as skipped once.
name: records archived twice
seed: 31000003228
duration: 43s
settle: 10min
cluster: { brokers: 1, racks: [a, b], config: { security.inter.broker.protocol: SSL, transaction.state.log.min.isr: 1, unclean.leader.election.enable: false, group.consumer.min.session.timeout.ms: 6000, group.consumer.min.heartbeat.interval.ms: 1000 } }
topics:
  a: { partitions: 3, replication.factor: 1, config: { min.insync.replicas: 1 } }
  b: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
  out: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
  notes: { partitions: 2, preload: { records: 20, batch: 5 } }
  tasks: { partitions: 1, preload: { records: 30, key: sequence(6) } }
producers:
  p1: { client: librdkafka, topic: b, rate: 40/s, key: uniform(20), config: { security.protocol: SSL, acks: all, enable.idempotence: true, linger.ms: 100, max.in.flight: 3 } }
  author: { topic: notes }
consumers:
  g1: { share: true, topics: [a], members: 3, process: 1ms, commit: sync, config: { security.protocol: SSL, share.auto.offset.reset: earliest, share.acknowledgement.mode: implicit, share.record.lock.duration.ms: 15000 } }
  editor: { topics: [notes], members: 2, process.poll: 5ms, config: { auto.offset.reset: earliest } }
  browser: { assign: [notes-0], process: manual, config: { auto.offset.reset: earliest } }
  picker: { topics: [tasks], share: true, process: manual, config: { share.auto.offset.reset: earliest, share.acknowledgement.mode: explicit } }
  sorter: { topics: [tasks], share: true, acknowledge: { release.keys: [k5] }, config: { share.auto.offset.reset: earliest, share.acknowledgement.mode: explicit } }
timeline:
  - { at: 1640ms, send: author, records: 30, wait: false }
  - { flush: author }
  - { at: 2777ms, start: all controllers, version: 4.1 }
  - { at: 19387ms, drop: ConsumerGroupHeartbeat response, count: 1, for: 50s }
  - { at: 22261ms, hold: ConsumerGroupHeartbeat request, count: 2, for: 20s }
  - { at: 24761ms, send: author, records: 30, wait: false }
  - { flush: author }
  - { at: 25223ms, poll: picker, timeout: 15s }
  - { acknowledge: picker, type: renew }
  - { commit: picker }
  - { at: 25842ms, slow_disk: broker 1, by: 10x, for: 638ms }
  - { at: 27534ms, finalize: 4.2 }
  - { at: 35336ms, leave: g1/3 }
  - { at: 36472ms, id: late, hold: Fetch response, for: 20s }
  - { wait: 500ms }
  - { release: late }
  - { at: 38759ms, power_loss: broker 1, for: 1s }
  - { at: 39150ms, start: all controllers, version: 4.2 }
  - { at: 40197ms, freeze: author, for: 2s }
monitoring:
  every: 1s
  collection: strimzi
  alerts: { UnderReplicatedPartitions: { for: 2s, threshold: 1 }, Custom: { when: "offline() > 0", for: 3s } }
