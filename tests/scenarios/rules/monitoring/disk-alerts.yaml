name: A disk that fills up fires the alert on free space before its directory goes offline
duration: 130s
settle: 0s
cluster: { brokers: 1, disk: { dirs: 2, capacity: 1MB } }
topics: { first: { replication.factor: 1 }, second: { replication.factor: 1 } }
producers:
  checkout: { topic: second, rate: 1/s, value.size: 10000B }
monitoring: { every: 1s, collection: strimzi }
timeline:
  - { id: begin, at: 0s, note: the producer starts }
expect:
  - elapsed(begin, firing(KafkaRunningOutOfSpace)) between 92s and 98s
  - elapsed(begin, firing(OfflineLogDirectoryCount)) between 107s and 113s
