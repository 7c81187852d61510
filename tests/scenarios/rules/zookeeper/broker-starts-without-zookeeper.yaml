name: A broker that cannot reach ZooKeeper exits after zookeeper.connection.timeout.ms (ZK-3)
kafka: "3.9"
duration: 40s
cluster: { zookeeper: 1, config: { zookeeper.connection.timeout.ms: 5000 } }
topics: { t: {} }
timeline:
  - { at: 1s, shutdown: broker 3 }
  - { at: 5s, shutdown: zookeeper, for: 20s }
  - { id: early, at: 7s, start: broker 3 }
  - { at: 30s, start: broker 3 }
expect:
  - alive(broker 3) at 14s
  - not alive(broker 3) at 17s
  - isr(t-0) == [1, 2, 3]
