name: From Kafka 2.2 on, a broker rejects a request that was sent to its earlier registration (ZK-7)
duration: 30s
cluster: { brokers: 4, zookeeper: 3, config: { auto.leader.rebalance.enable: false } }
topics: { t: { assignment: [[2, 3]] } }
timeline:
  - { id: late, at: 1s, hold: UpdateMetadata request, to: broker 4, count: 1 }
  - { at: 1s, reassign: t-0, to: [3, 2], gets: ok }     # the held request names broker 2 as the leader
  - { at: 2s, elect: t-0, gets: ok }
  - { at: 3s, cut: broker 4, from: zookeeper, for: 12s }
  - { at: 25s, release: late }
variants:
  accepted: { kafka: "2.1" }
  rejected: { kafka: "2.2" }
expect:
  - believes(broker 4, leader(t-0)) == 3 at 24s
  - accepted: believes(broker 4, leader(t-0)) == 2 at 26s
  - rejected: believes(broker 4, leader(t-0)) == 3 at 26s
