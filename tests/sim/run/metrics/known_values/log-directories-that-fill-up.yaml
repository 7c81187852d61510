name: a directory can fill up between two writes of one request
duration: 6s
settle: 0s
cluster: { disk: { capacity: 1MB } }
topics: { a: { partitions: 6 } }
producers: { src: { topic: a, rate: 500/s, value.size: "uniform(100B, 2KB)", key: uniform(20) } }
expect:
  - acked(src) between 500 and 1200
