name: with random access and no page cache, a seek of 8 ms allows 125 batches a second
duration: 10s
settle: 0s
cluster: { brokers: 1, host: { page.cache: 0B }, disk: { seek: 8ms }, config: { offsets.topic.replication.factor: 1 } }
topics: { t: {} }
producers: { p: { topic: t, rate: 5000/s, value.size: 1000B } }
variants:
  random-access: { cluster.disk.access: random }
  sequential: {}
  cached: { cluster.disk.access: random, cluster.host.page.cache: 8GiB }
expect:
  - random-access: [produce_mb_per_s() between 1.8 and 2.1, bottleneck() == disk, disk_busy(broker 1) > 95%]
  - sequential: [produce_mb_per_s() between 4.9 and 5.3, bottleneck() == none, disk_busy(broker 1) < 3%]
  - cached: [produce_mb_per_s() between 4.9 and 5.3, bottleneck() == none]
