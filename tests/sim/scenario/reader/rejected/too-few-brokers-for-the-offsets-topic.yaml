# warning in line 3: __consumer_offsets cannot be created
name: too few brokers for the offsets topic
cluster: { brokers: 1, config: { offsets.topic.replication.factor: 3 } }
topics: { t: {} }
