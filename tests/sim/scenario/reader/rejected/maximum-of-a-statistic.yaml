# error in line 7: is a statistic of the whole run
name: maximum of a statistic
duration: 5s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 10/s } }
expect:
  - max(latency(p, p99)) < 1s
