# One timeline line covers four joins, and the diagram has a frame between them.
name: joins around a frame
topics:
  a: { partitions: 3, replication.factor: 2, config: { min.insync.replicas: 1 } }
producers:
  p1: { client: librdkafka, topic: a, rate: 20/s, config: { acks: all, enable.idempotence: false, linger.ms: 100, batch.num.messages: 3 } }
consumers:
  g1: { share: true, topics: [a], members: 4, process: exp(2ms), config: { share.auto.offset.reset: earliest, share.acknowledgement.mode: implicit, share.record.lock.duration.ms: 15000 } }
timeline:
  - { at: 2420ms, drop: Fetch request, count: 1, for: 345ms }
