# yaml-language-server: $schema=../scenario.schema.json
name: In ZooKeeper mode, a pause of 10 s causes no leader election
about: |
  The session timeout is 18 s and the last ping is at most 6 s old, so the session cannot expire before 12 s. A KRaft
  controller would have fenced the broker.
kafka: "3.9"
duration: 45s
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
  - { id: pause, at: 10s..16s, freeze: broker 2, for: 10s }
expect:
  - leader(t-0) == 2 during pause
  - isr(u-0) == [1, 2, 3] during pause
  - gap(p) between 9.8s and 10.7s
  - gap(pu) between 9.8s and 10.7s
  - any:
      - [elections(t-0) == 0, lost(pw) == 0]
      # not seen: the oldest ping, the slowest reconnection and no rounding
      - elapsed(pause, leader(t-0) == 3) between 11.9s and 12.5s
  - controller_changes() == 0
  - lost(p) == 0
  - lost(pu) == 0
  - duplicated(p) == 0
  - failed() == 0
