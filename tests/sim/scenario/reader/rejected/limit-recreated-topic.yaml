# error in line 8: too many partition replicas in all topics: 160,000
name: a topic that a client creates again
cluster: { brokers: 16 }
topics: { t: {} }
producers: { p: { topic: t, rate: 1/s, count: 100 } }
timeline:
  - { restart: all brokers, config: { num.partitions: 10000, default.replication.factor: 16 } }
  - { at: 30s, delete_topic: t }
