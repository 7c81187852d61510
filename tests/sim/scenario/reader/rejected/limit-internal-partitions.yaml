# error in line 3: too many partitions in a topic
name: internal partitions
cluster: { config: { offsets.topic.num.partitions: 2000000000 } }
topics: { t: {} }
