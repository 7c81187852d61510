name: full batches, with and without waiting for replicas, and a group that keeps up
duration: 4s
settle: 0s
cluster: { config: { group.initial.rebalance.delay.ms: 0 } }
topics: { clicks: { partitions: 9 }, metrics: { partitions: 4 } }
producers:
  web: { topic: clicks, instances: 2, rate: 410001/s, config: { acks: all } }
  agent: { topic: metrics, instances: 2, rate: 290003/s, config: { acks: 1, enable.idempotence: false, batch.size: 10000 } }
consumers:
  sessions:
    topics: [clicks]
    members: 3
    start: 0s
    config: { auto.offset.reset: earliest, auto.commit.interval.ms: 1000 }
