# Does ZooKeeper elect partition leaders, and what happens when the controller is down?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: controller, ZooKeeper, KRaft, ZooKeeper vs KRaft, leader election, controller failure, controller down
# keywords: metadata quorum, role of the controller, ZooKeeper removed in 4.0
name: The controller elects leaders; without it, clients work until a leader fails
about: |
  No. The controller elects partition leaders, and it always has. ZooKeeper stored the controller's decisions until
  Kafka 4.0 removed it. With KRaft, the controllers store them in their own metadata log. While the controller is down,
  producers and consumers keep working with the current leaders. But if a leader crashes during that time, there is no
  failover. Its partitions are unavailable until the controller is back and elects new leaders.
start: warm
duration: 120s
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 100/s } }
timeline:
  - { id: away, at: 10s, crash: controller, for: 60s }
  - { id: quiet, at: 30s, note: writes have worked so far }
  - { id: kill, at: 30s, crash: leader of orders-0, for: 80s }
variants:
  no-controller: {}
  controller-there: { timeline.away.at: 115s }
expect:
  - no-controller: ["gap(shop) > 40s", acked(shop) > 1900 at quiet]
  - controller-there: ["elapsed(kill, leader(orders-0) == 2) < 11s", gap(shop) < 15s]
  - lost(shop) == 0
  - acked(shop) >= 2990 at quiet
show:
  - records acknowledged before the leader crashes: acked(shop) at quiet
  - longest write outage: gap(shop)
ask:
  - question: The only controller has been down for twenty seconds. What have producers noticed so far?
    until: quiet
    variant: no-controller
    answers:
      - writes succeed as usual: acked(shop) > 1900 at quiet
      - writes are much slower: latency(shop, p50) > 1s
      - writes have stopped: acked(shop) < 1100 at quiet
    overlooked: Brokers already know the partition leaders. They need the controller only to change a leader or an ISR.
    next: What happens if a leader crashes now?
    next.answer: >-
      There is no failover, because only the controller can elect a new leader. The partitions of the crashed broker are
      unavailable until the controller is back, fences that broker and elects new leaders.
