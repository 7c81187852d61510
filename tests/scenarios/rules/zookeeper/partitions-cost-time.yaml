name: A new controller needs time for each partition, and more before Kafka 1.1 (ZK-12)
duration: 40s
cluster: { brokers: 3, zookeeper: 3, config: { offsets.topic.num.partitions: 1 } }
topics:
  many: { partitions: 600, replication.factor: 3 }
  last: { assignment: [[1, 2, 3]] }
timeline:
  - { id: kill, at: 5s, crash: broker 1, for: 20s }
variants:
  sequential: { kafka: "1.0" }
  batched: { kafka: "1.1" }
expect:
  - sequential: ["elapsed(kill, leader(last-0) == 2) - elapsed(kill, controller() in [2, 3]) between 3.4s and 3.6s"]
  - batched: ["elapsed(kill, leader(last-0) == 2) - elapsed(kill, controller() in [2, 3]) between 0.5s and 0.65s"]
