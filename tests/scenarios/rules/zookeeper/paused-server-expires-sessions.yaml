name: A single server expires the overdue sessions after a pause, and renews them after a restart (ZK-2)
kafka: "3.9"
duration: 50s
cluster: { zookeeper: 1 }
topics: { t: { assignment: [[2, 3, 1]] } }
producers: { p: { topic: t, rate: 5/s } }
variants:
  long-pause: { timeline: [{ at: 5s, freeze: zookeeper, for: 30s }] }
  short-pause: { timeline: [{ at: 5s, freeze: zookeeper, for: 8s }] }
  restart: { timeline: [{ at: 5s, crash: zookeeper, for: 30s }] }
expect:
  - long-pause: ["time(fenced(broker 2)) between 35s and 35.1s", controller_epoch() == 2]
  - short-pause: [controller_epoch() == 1, leader_epoch(t-0) == 0]
  - restart: [controller_epoch() == 1, leader_epoch(t-0) == 0]
  - isr(t-0) == [1, 2, 3] at 49s
  - lost(p) == 0
