# error in line 3: too many partitions in a topic
name: too many default partitions
cluster: { config: { num.partitions: 2000000000 } }
topics: { t: {} }
