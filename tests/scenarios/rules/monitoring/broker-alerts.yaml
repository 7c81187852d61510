name: The standard alerts for two dead brokers, in both modes
duration: 210s
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  single: { assignment: [[3]] }
monitoring:
  every: 5s
  collection: strimzi
  alerts: { KafkaTopicsReplicas: { threshold: 1 }, AbnormalControllerState: { for: 0s } }
timeline:
  - { id: kill, at: 10s, crash: [broker 2, broker 3] }
variants:
  kraft: {}
  zookeeper-mode: { kafka: "3.9", cluster.zookeeper: 3 }
expect:
  - elapsed(kill, firing(UnderReplicatedPartitions)) between 17s and 40s
  - elapsed(kill, firing(UnderMinIsrPartitionCount)) between 17s and 40s
  - elapsed(kill, firing(OfflinePartitions)) between 17s and 40s
  - elapsed(kill, firing(ScrapeProblem)) between 180s and 185s
  - firing(AbnormalControllerState) never
  - kraft: firing(KafkaTopicsReplicas) ever
