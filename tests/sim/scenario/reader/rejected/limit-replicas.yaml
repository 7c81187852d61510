# error in line 4: too many partition replicas
name: replicas
cluster: { brokers: 20 }
topics: { t: { partitions: 10000, replication.factor: 20 } }
