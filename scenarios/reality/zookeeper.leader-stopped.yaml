# yaml-language-server: $schema=../scenario.schema.json
name: In ZooKeeper mode, a controlled shutdown moves the leaderships at once
about: |
  The broker asks the controller to move its leaderships, gets the response, and closes its session.
kafka: "3.9"
duration: 30s
cluster: { brokers: 3, zookeeper: 3, config: { auto.leader.rebalance.enable: false } }   # broker 1 is the controller
topics:
  t: { assignment: [[2, 3, 1]], config: { min.insync.replicas: 2 } }
  w: { assignment: [[2, 3, 1]], config: { min.insync.replicas: 2 } }
  u: { assignment: [[3, 1, 2]], config: { min.insync.replicas: 2 } }
  __consumer_offsets: { assignment: [[3, 2, 1]] }
producers:
  p: { topic: t, rate: 10/s, value.size: 16B, config: { acks: all } }
  pw: { topic: w, rate: 7/s, value.size: 16B, config: { acks: 1, enable.idempotence: false } }
  pu: { topic: u, rate: 10/s, value.size: 16B, config: { acks: all } }
consumers:
  g: { topics: [t, w, u], config: { auto.offset.reset: earliest } }
timeline:
  - { id: halt, at: 10s..16s, shutdown: broker 2 }
expect:
  - elapsed(halt, leader(t-0) == 3) between 0s and 1s
  - elapsed(halt, not alive(broker 2)) between 0s and 3s
  - gap(p) < 2.4s   # at worst a follower asks too early and backs off
  - gap(pu) < 2.4s
  - lost(pw) <= 2
  - isr(t-0) == [1, 3] at 29s
  - controller_changes() == 0
  - rebalances(g) == 0
  - lost(p) == 0
  - lost(pu) == 0
  - duplicated(p) == 0
  - failed() == 0
