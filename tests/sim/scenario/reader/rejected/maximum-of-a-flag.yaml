# error in line 7: use the time scope 'ever'
name: maximum of a flag
duration: 5s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 10/s } }
expect:
  - max(offline(t-0)) == false
