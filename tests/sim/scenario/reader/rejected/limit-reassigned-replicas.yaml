# error in line 6: too many partition replicas in all topics: 160,000
name: reassigned replicas
cluster: { brokers: 16 }
topics: { t: { partitions: 10000, replication.factor: 1 } }
timeline:
  - { reassign: t, to: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16] }
