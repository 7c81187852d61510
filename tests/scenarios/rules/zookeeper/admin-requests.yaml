name: The admin requests work in ZooKeeper mode, also after a controller failover
duration: 60s
cluster: { brokers: 4, zookeeper: 3, config: { auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[2, 3]] }
  old: { assignment: [[2, 3]] }
producers: { p: { topic: t, rate: 10/s, config: { acks: all } } }
timeline:
  - { at: 2s, create_topic: a, partitions: 2, replication.factor: 3, gets: ok }
  - { at: 4s, shutdown: broker 1, for: 10s }
  - { at: 8s, create_topic: b, partitions: 1, replication.factor: 4, gets: INVALID_REPLICATION_FACTOR }
  - { at: 9s, reassign: t-0, to: [1, 2], gets: INVALID_REPLICA_ASSIGNMENT }
  - { at: 20s, reassign: t-0, to: [4, 3], gets: ok }
  - { at: 30s, add_partitions: a, to: 4, gets: ok }
  - { at: 32s, alter_config: t, set: { min.insync.replicas: 2 }, gets: ok }
  - { at: 34s, delete_topic: old, gets: ok }
  - { at: 36s, restart: broker 4 }
  - { at: 50s, elect: t-0, gets: ok }
variants:
  direct-isr-writes: { kafka: "2.4" }
  alter-partition: { kafka: "3.9" }
expect:
  - replicas(t-0) == [4, 3]
  - leader(t-0) == 4
  - leader(a-3) in [1, 2, 3, 4]
  - lost(p) == 0
