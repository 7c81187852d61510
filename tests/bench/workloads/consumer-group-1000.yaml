# 1,000 members of the consumer protocol on 10,000 partitions join, lose 10 and rebalance.
# consumer-group-500.yaml has half of the members, partitions and records, and should take half of the time.
# The topic has no followers. Their fetches cover all partitions and follow each commit, which is not linear.
name: a consumer group of 1,000 members on 10,000 partitions loses 10
duration: 90s
settle: 0s
topics: { t: { partitions: 10000, replication.factor: 1 } }
producers: { p: { topic: t, rate: 100/s, partition: round_robin, config: { linger.ms: 100 } } }
consumers:
  g: { topics: [t], members: 1000, config: { group.protocol: consumer, auto.offset.reset: earliest } }
timeline:
  - { at: 20s, crash: [g/991, g/992, g/993, g/994, g/995, g/996, g/997, g/998, g/999, g/1000] }
