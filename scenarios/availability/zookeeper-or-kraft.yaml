# ZooKeeper or KRaft: what is the difference when a broker fails?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: ZooKeeper vs KRaft, KRaft vs ZooKeeper, why was ZooKeeper removed, KIP-500, ephemeral znode
# keywords: zookeeper.session.timeout.ms, broker.session.timeout.ms, NodeExistsException, failure detection
name: After a crash and a quick restart, failover takes longer in ZooKeeper mode than in KRaft mode
about: |
  A leader crashes and is started again 1 s later. In both modes, the failover waits until the session of the old
  process expires, and no acknowledged record is lost. In KRaft mode, the controller holds the session
  (broker.session.timeout.ms, 9 s). The new process repeats its registration until the controller accepts it. In
  ZooKeeper mode, ZooKeeper holds the session (zookeeper.session.timeout.ms, 18 s), so the outage is longer. The new
  process finds the znode of the old session and exits. It stays down until it is started once more. Both variants run
  Kafka 3.9, the last release with both modes.
kafka: "3.9"
start: warm
duration: 45s
cluster: { brokers: 3 }
topics: { orders: { assignment: [[2, 3, 1]], config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 20/s } }
timeline:
  - { id: kill, at: 10s, crash: broker 2, for: 1s }
  - { id: again, at: 40s, start: broker 2 }
variants:
  kraft-mode: { cluster.controllers: 3 }
  zookeeper-mode: { cluster.zookeeper: 3 }
expect:
  - kraft-mode: ["elapsed(kill, leader(orders-0) == 3) between 7s and 9.5s", alive(broker 2) at 39s]
  - zookeeper-mode: ["elapsed(kill, leader(orders-0) == 3) between 12s and 21.5s", not alive(broker 2) at 39s]
  - isr(orders-0) == [1, 2, 3]
  - lost(shop) == 0
show:
  - time until the failover: elapsed(kill, leader(orders-0) == 3)
  - longest write outage: gap(shop)
  - ISR after 39 s: isr(orders-0) at 39s
plots: [availability]
ask:
  - question: In ZooKeeper mode, a leader crashes and is started again 1 s later. What is the state after 30 s?
    until: kill
    variant: zookeeper-mode
    answers:
      - the broker has exited again, and another broker leads: not alive(broker 2) at 39s
      - the broker runs as a follower: "isr(orders-0) == [1, 2, 3] at 39s"
      - the broker runs and still leads: leader(orders-0) == 2 at 39s
    overlooked: A crash does not end the ZooKeeper session. The broker's znode exists until that session expires.
    next: What changes with thousands of partitions?
    next.answer: >-
      In ZooKeeper mode, a new controller must first load the state of every partition, so a controller failover gets
      slower. A KRaft standby already has that state in memory. In both modes, brokers need longer to apply leader
      changes and to load their logs.
