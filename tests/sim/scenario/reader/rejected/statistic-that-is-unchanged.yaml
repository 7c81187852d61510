# error in line 7: needs a state or a counter
name: statistic that is unchanged
duration: 5s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 10/s } }
expect:
  - gap(p) unchanged after 1s
