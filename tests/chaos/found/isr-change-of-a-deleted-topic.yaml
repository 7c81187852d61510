# The controller told the brokers of an ISR change of a topic that the same event had deleted.
name: ISR change of a deleted topic
kafka: "2.1"
topics:
  a: { partitions: 1, replication.factor: 3, config: { min.insync.replicas: 2 } }
timeline:
  - { at: 400ms, id: damaged, crash: leader of a-0, for: 4s }
  - { at: 9352ms, delete_topic: a }
