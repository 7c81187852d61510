name: A broker that reaches only a minority of the ZooKeeper servers loses its session (ZK-2)
kafka: "3.9"
duration: 50s
cluster: { zookeeper: 3 }
topics: { t: { assignment: [[2, 3, 1]] } }
timeline:
  - { id: split, at: 5s, cut: [broker 2, zookeeper 1], from: [zookeeper 2, zookeeper 3], for: 30s }
expect:
  - elapsed(split, leader(t-0) == 3) between 12s and 21.5s
  - controller_changes() == 0
  - isr(t-0) == [1, 2, 3]
