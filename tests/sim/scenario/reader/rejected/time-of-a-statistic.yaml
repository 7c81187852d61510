# error in line 7: is a statistic of the whole run
name: time of a statistic
duration: 5s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 10/s } }
expect:
  - time(blocked(p, max) > 1s) == none
