name: one customer is most of the traffic
duration: 50s
topics:
  clicks: { partitions: 4 }
producers:
  web: { topic: clicks, rate: 300/s, key: "hot(70%, 200)", stop: 45s }
consumers:
  stats:
    topics: [clicks]
    members: 4
    process: 8ms
    config: { auto.offset.reset: earliest }
expect:
  - committed_lag(stats) < 500 at 44s
  - end_to_end(stats, p99) < 3s
