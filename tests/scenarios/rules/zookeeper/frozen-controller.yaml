name: A controller that was frozen for longer than its session registers again as a broker (ZK-4, ZK-5)
duration: 60s
cluster: { zookeeper: 3 }
topics: { t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, rate: 10/s, config: { acks: all } } }
timeline:
  - { id: pause, at: 5s, freeze: broker 1, for: 30s }
variants:
  old: { kafka: "0.11" }
  new: { kafka: "3.9" }
expect:
  - controller() in [2, 3]
  - controller_epoch() == 2
  - elapsed(pause.end, not fenced(broker 1)) < 2.5s
  - isr(t-0) == [1, 2, 3]
  - lost(p) == 0
