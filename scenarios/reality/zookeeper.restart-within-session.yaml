# yaml-language-server: $schema=../scenario.schema.json
name: In ZooKeeper mode, a broker that restarts within its old session exits
about: |
  Its znode still belongs to the old session, so the registration fails with NodeExistsException. Unlike a KRaft broker,
  it does not try again.
kafka: "3.9"
duration: 65s
# broker 1 is the controller
cluster: { brokers: 3, zookeeper: 3, config: { auto.leader.rebalance.enable: false }, host: { start: 3s..7s } }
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
  - { id: soon, after: kill, delay: 0.1s, start: broker 2 }
  - { id: again, after: kill, delay: 25s, start: broker 2 }
expect:
  - not alive(broker 2) at again
  - isr(t-0) == [1, 3] at again
  # The last ping is up to 6 s old, and the expiry after 18 s is rounded up to a tick of 3 s.
  - elapsed(kill, leader(t-0) == 3) between 11.9s and 22s
  - gap(pu) - elapsed(kill, leader(t-0) == 3) between -0.2s and 1.2s   # the failed start did not fetch
  - elapsed(again, isr(t-0) == [1, 2, 3]) between 3s and 12s
  - leader(t-0) == 3
  - lost(p) == 0
  - lost(pu) == 0
  - duplicated(p) == 0
  - failed() == 0
