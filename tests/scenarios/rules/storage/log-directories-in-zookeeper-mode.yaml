name: In ZooKeeper mode a broker halts without any log directory, and before Kafka 1.0 at the first disk error
settle: 0s
cluster: { zookeeper: 1, disk: { dirs: 2 } }
topics: { t: { assignment: [[2, 3, 1], [2, 3, 1]] } }
timeline:
  - { at: 1s, fail_disk: broker 2, dir: 1 }
  - { at: 20s, fail_disk: broker 2, dir: 2 }
  - wait: 7s
variants:
  kafka-0-11: { kafka: "0.11" }
  kafka-1-0: { kafka: "1.0" }
expect:
  - kafka-0-11: ["not alive(broker 2) at 19s", "leader(t) == [3, 3] at 19s"]
  - kafka-1-0: ["alive(broker 2) at 19s", "leader(t) == [3, 2] at 19s"]
  - not alive(broker 2)
