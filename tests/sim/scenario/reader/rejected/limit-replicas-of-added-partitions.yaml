# error in line 6: too many partition replicas in all topics: 160,000
name: replicas of added partitions
cluster: { brokers: 16 }
topics: { t: { replication.factor: 1 } }
timeline:
  - { reassign: t-0, to: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16] }
  - { add_partitions: t, to: 10000 }
