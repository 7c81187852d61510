name: The controller elects preferred leaders only above leader.imbalance.per.broker.percentage (ZK-11)
kafka: "3.9"
duration: 30s
cluster: { zookeeper: 3, config: { leader.imbalance.check.interval.seconds: 5 } }
topics: { t: { assignment: [[2, 3], [2, 3]] } }
timeline:
  - { at: 2s, restart: broker 2 }
variants:
  default: {}
  tolerant: { cluster.config.leader.imbalance.per.broker.percentage: 100 }
expect:
  - default: [leader(t-0) == 2, leader(t-1) == 2]
  - tolerant: [leader(t-0) == 3, leader(t-1) == 3]
