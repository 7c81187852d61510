name: The controller moves the leadership of a replica in a failed log directory (ZK-6)
kafka: "3.9"
duration: 20s
cluster: { zookeeper: 3, disk: { dirs: 2 } }
topics: { t: { assignment: [[2, 3], [2, 3]] } }
producers: { p: { topic: t, rate: 20/s, key: uniform(20) } }
timeline:
  - { at: 5s, fail_disk: broker 2, dir: 2 }
settle: 0s
expect:
  - leader(t-0) == 2
  - leader(t-1) == 3
  - isr(t-1) == [3]
