# What happens when the controller dies?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: controller failure, controller failover, controller election, active controller, standby controller
# keywords: KRaft vs ZooKeeper, Raft quorum, control plane, data plane
name: Clients keep working while a new controller is elected, in KRaft mode and in ZooKeeper mode
about: |
  Another node becomes the active controller. Until then no metadata can change, so a new topic has to wait. Records do
  not pass through the controller, so the producer is not affected. In KRaft mode, the standby controllers start an
  election after controller.quorum.fetch.timeout.ms (2 s). In ZooKeeper mode, the controller is one of the brokers. The
  others replace it only when its ZooKeeper session expires (zookeeper.session.timeout.ms, 18 s). Here that broker holds
  no replica of the producer's topic.
start: warm
duration: 40s
cluster: { brokers: 4 }
topics: { orders: { assignment: [[2, 3, 4]] } }
producers: { shop: { topic: orders, rate: 20/s, bootstrap: [broker 2], config: { linger.ms: 5 } } }
timeline:
  - { id: kill, at: 10s, crash: controller, for: 25s }
  - { after: kill, delay: 0.1s, create_topic: payments, assignment: [[2, 3, 4]], gets: ok }
variants:
  kraft-mode: { cluster.controllers: 3 }
  zookeeper-mode: { kafka: "3.9", cluster.zookeeper: 3 }
expect:
  - kraft-mode: ["elapsed(kill, controller_changes() == 1) between 1.4s and 8.5s"]
  - zookeeper-mode: ["elapsed(kill, controller_changes() == 1) between 11.9s and 22s"]
  - elapsed(kill, leader(payments-0) == 2) - elapsed(kill, controller_changes() == 1) between 0s and 2.5s
  - controller_changes() == 1
  - elections(orders-0) == 0
  - gap(shop) < 1s
  - lost(shop) == 0
show:
  - time until a new controller is active: elapsed(kill, controller_changes() == 1)
  - time until the new topic exists: elapsed(kill, leader(payments-0) == 2)
plots:
  - latency
  - A controller is ready (1 = yes): controller_ready()
ask:
  - question: The active controller of a quorum of three crashes. What happens to a producer of an existing topic?
    until: kill
    variant: kraft-mode
    answers:
      - its writes continue as usual: gap(shop) < 1s
      - its writes stall until a new controller is elected: gap(shop) between 1s and 10s
      - its writes stall until the old controller is back: gap(shop) > 10s
    overlooked: Producers talk only to partition leaders. The controller is needed only to change the metadata.
    next: What changes if a partition leader crashes at the same time?
    next.answer: >-
      The failover of that partition takes longer. A new controller must be elected first, and it then waits a full
      broker.session.timeout.ms (9 s) before it fences the crashed broker. The partition accepts no writes until then.
