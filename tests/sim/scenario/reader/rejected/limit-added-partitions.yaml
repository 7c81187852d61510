# error in line 11: too many partitions in all topics
name: added partitions
topics:
  t0: { partitions: 10000, replication.factor: 1 }
  t1: { partitions: 10000, replication.factor: 1 }
  t2: { partitions: 10000, replication.factor: 1 }
  t3: { partitions: 10000, replication.factor: 1 }
timeline:
  - { create_topic: u, partitions: 9000, replication.factor: 1 }
  - { create_topic: v, replication.factor: 1 }
  - { add_partitions: v, to: 2000 }
