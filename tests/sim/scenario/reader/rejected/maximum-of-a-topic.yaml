# error in line 7: name one partition, such as t-0
name: maximum of a topic
duration: 5s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 10/s } }
expect:
  - max(log_end(t)) > 0
