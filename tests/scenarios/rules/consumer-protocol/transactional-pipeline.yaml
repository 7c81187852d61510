name: a transactional pipeline writes each record once while its instances join and crash
# sendOffsetsToTransaction() names the member id and epoch of groupMetadata().
cluster: { config: { group.consumer.min.session.timeout.ms: 6000 } }
topics: { t: { partitions: 6 }, out: {} }
producers: { load: { topic: t, rate: 50/s, partition: round_robin } }
consumers:
  check: { topics: [out], config: { isolation.level: read_committed, auto.offset.reset: earliest } }
pipelines:
  eos:
    from: t
    to: out
    instances: 3
    delivery: transactional
    transaction: { every: 500ms }
    consumer.config: { group.protocol: consumer, auto.offset.reset: earliest, consumer.session.timeout.ms: 10000 }
    producer.config: { transaction.timeout.ms: 10000 }
timeline:
  - { at: 20s..22s, crash: eos/2, for: 15s }
duration: 55s
expect:
  - delivered(check) == acked(load)
  - members(eos-group) == 3
