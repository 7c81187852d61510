# yaml-language-server: $schema=../scenario.schema.json
name: In ZooKeeper mode, the controller and its partitions fail over after one session expiry
about: |
  The expiry deletes both the controller's znode and the broker's znode. The new controller reads the metadata and
  elects leaders. With few partitions, this takes little longer than the failover of any other broker.
kafka: "3.9"
duration: 50s
cluster: { brokers: 3, zookeeper: 3, config: { auto.leader.rebalance.enable: false } }   # broker 1 is the controller
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  w: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  u: { assignment: [[3, 1, 2]], config: { min.insync.replicas: 2 } }
  __consumer_offsets: { assignment: [[3, 2, 1]] }
producers:
  p: { topic: t, rate: 10/s, value.size: 16B, config: { acks: all } }
  pw: { topic: w, rate: 7/s, value.size: 16B, config: { acks: 1, enable.idempotence: false } }
  pu: { topic: u, rate: 10/s, value.size: 16B, config: { acks: all } }
consumers:
  g: { topics: [t, w, u], config: { auto.offset.reset: earliest } }
timeline:
  - { id: kill, at: 10s..16s, crash: broker 1 }
  - { after: kill, delay: 0.1s, create_topic: probe, partitions: 1, replication.factor: 1, gets: ok }
expect:
  # The last ping is up to 6 s old, and the expiry after 18 s is rounded up to a tick of 3 s.
  - elapsed(kill, controller() in [2, 3]) between 11.9s and 22s
  - elapsed(kill, leader(t-0) == 2) - elapsed(kill, controller() in [2, 3]) between 0s and 1.5s
  - elapsed(kill, leader(probe-0) in [1, 2, 3]) - elapsed(kill, controller() in [2, 3]) between 0s and 2.5s
  - gap(p) - elapsed(kill, leader(t-0) == 2) between -0.2s and 2.4s
  - isr(t-0) == [2, 3] at 49s
  - controller_changes() == 1
  - rebalances(g) == 0
  - lost(p) == 0
  - lost(pu) == 0
  - duplicated(p) == 0
  - failed() == 0
