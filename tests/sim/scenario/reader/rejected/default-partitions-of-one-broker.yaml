# warning in line 3: the controller uses the value in cluster.config
name: default partitions of one broker
cluster: { brokers.config: { 2: { num.partitions: 6 } } }
topics: { t: {} }
