name: statistics are exact, shares are percent
duration: 10s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t } }
timeline:
  - { send: p, partition: 0, batches: [[[a, x], [b, x]]] }
  - { send: p, partition: 1, batches: [[[a, x], [b, x], [c, x]], [[a, x], [b, x], [c, x]]] }
expect:
  - batch_records(p, mean) between 2.66 and 2.67
  - 3 * batch_records(p, mean) == 8
  - partition_share(p, t-0) == 25%
  - partition_share(p, t-1) == 75
  - partition_share(p, t-0) < 25.1 %
  - latency(p, max) < 500 ms
