name: The standard alerts for a stopped consumer and an idle topic
duration: 17min
settle: 0s
cluster: { brokers: 1, config: { offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1 } }
topics: { orders: { replication.factor: 1 }, idle: { replication.factor: 1 } }
producers:
  checkout: { topic: orders, rate: 20/s, config: { linger.ms: 1000 } }
consumers:
  billing: { topics: [orders] }
monitoring: { every: 15s, phase: 0s, collection: all }
timeline:
  - { id: stop, at: 20s, shutdown: billing }
expect:
  - elapsed(stop, firing(TooLargeConsumerGroupLag)) == 70s
  - elapsed(stop, firing(KafkaConsumerGroupLag)) == 565s
  - elapsed(stop, firing(NoMessageForTooLong)) == 595s
  - elapsed(stop, firing(KafkaConsumerGroupLagIncreasing)) between 880s and 1000s
  - firing(KafkaTopicsReplicas) at 1s
  - firing(UnderReplicatedPartitions) never
