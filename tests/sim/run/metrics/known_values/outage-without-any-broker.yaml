name: clients forget the partitions, and their records fail for want of metadata
duration: 10min
settle: 0s
cluster: { brokers: 1 }
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 100/s } }
timeline:
  - { at: 10s, crash: broker 1 }
expect:
  - gap(p) between 589s and 591s
  - unavailable(t-0) between 580s and 591s
  - unavailable(t) between 589s and 591s
  - sent(p) == 60000 - not_taken(p)
