# What happens to Kafka when ZooKeeper is down?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: ZooKeeper outage, ZooKeeper quorum lost, ZooKeeper majority, ZooKeeper ensemble, ZooKeeper unavailable
name: Without a ZooKeeper majority, clients keep working until a broker fails
about: |
  Producers and consumers do not use ZooKeeper, so they keep working. No metadata can change, though. Here the leader
  crashes while two of three ZooKeeper servers are down. Its session cannot expire, so there is no failover. When the
  majority is back, each session gets its full timeout of 18 s again, and only then is a new leader elected. With one
  server down, the other two are a majority, and the failover takes the usual time.
kafka: "3.9"
start: warm
duration: 85s
cluster: { brokers: 3, zookeeper: 3 }
topics: { orders: { assignment: [[2, 3, 1]], config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 10/s } }
timeline:
  - { id: outage, at: 5s, crash: [zookeeper 1, zookeeper 2], for: 45s }
  - { id: kill, at: 25s, crash: broker 2, for: 55s }
variants:
  two-servers-down: {}
  one-server-down: { timeline.outage.crash: zookeeper 1 }
expect:
  - two-servers-down: ["elapsed(outage.end, leader(orders-0) == 3) between 21s and 27s", gap(shop) > 45s]
  - one-server-down: ["elapsed(kill, leader(orders-0) == 3) between 12s and 21.5s", gap(shop) < 24s]
  - acked(shop) >= 245 at kill
  - controller_changes() == 0
  - lost(shop) == 0
show:
  - records acknowledged before the leader crashes: acked(shop) at kill
  - time until the failover: elapsed(kill, leader(orders-0) == 3)
ask:
  - question: Two of three ZooKeeper servers have been down for 20 s. What has a producer noticed so far?
    until: kill
    variant: two-servers-down
    answers:
      - nothing, because its writes succeed as usual: acked(shop) >= 245 at kill
      - its writes stopped when the sessions timed out: acked(shop) between 100 and 244 at kill
      - its writes stopped at once: acked(shop) < 100 at kill
    overlooked: Only ZooKeeper can end a session. Brokers keep their roles while they cannot reach it.
    next: What happens if the leader crashes now?
    next.answer: >-
      There is no failover, because ZooKeeper cannot expire the leader's session without a majority. The partition is
      unavailable. When the majority is back, the session gets its full 18 s again, and only then does the controller
      elect a new leader.
