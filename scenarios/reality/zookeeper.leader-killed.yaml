# yaml-language-server: $schema=../scenario.schema.json
name: In ZooKeeper mode, a crashed leader is replaced when its session expires
about: |
  ZooKeeper deletes the broker's znode 18 s after the last contact. The controller then elects new leaders. It also
  raises the leader epoch of each partition in which the broker was an in-sync follower.
kafka: "3.9"
duration: 50s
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
  - { id: kill, at: 10s..16s, crash: broker 2 }
expect:
  # The last ping is up to 6 s old, and the expiry after 18 s is rounded up to a tick of 3 s.
  - elapsed(kill, leader(t-0) == 3) between 11.9s and 22s
  - gap(p) - elapsed(kill, leader(t-0) == 3) between -0.2s and 2.4s
  - gap(pu) - elapsed(kill, leader(t-0) == 3) between -0.2s and 1.2s
  - isr(t-0) == [1, 3] at 49s
  - leader_epoch(t-0) == 1
  - leader(u-0) == 3
  - leader_epoch(u-0) == 1   # in KRaft it would stay 0
  - controller_changes() == 0
  - rebalances(g) == 0
  - lost(p) == 0
  - lost(pu) == 0
  - duplicated(p) == 0
  - failed() == 0
