name: A follower keeps fetching from its old leader while the partition is offline (ZK-13)
kafka: "3.9"
duration: 60s
cluster: { zookeeper: 3, config: { replica.lag.time.max.ms: 2000 } }
topics: { t: { assignment: [[2, 3]] } }
producers: { p: { topic: t, rate: 10/s, config: { acks: 1, enable.idempotence: false } } }
timeline:
  - { at: 1s, cut: broker 3, from: broker 2, for: 30s }
  - { at: 6s, cut: broker 2, from: zookeeper }
settle: 0s
expect:
  - leader(t-0) == none
  - isr(t-0) == [2]
  - log_end(t-0 on broker 3) > 590
