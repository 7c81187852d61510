# A partition leader and the active controller crash together. How long does the failover take?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: controller failover, controller and broker fail together, broker session restarts, slow failover
# keywords: combined node crash, broker.session.timeout.ms, KRaft election
name: A new controller starts every broker session again, which delays the failover of a partition
about: |
  It takes the controller election plus a full broker session. Heartbeats are not in the metadata log, so the new
  controller does not know when broker 1 sent its last one. It gives every broker a full broker.session.timeout.ms (9 s)
  from the time at which it becomes active. If only the leader crashes, the session counts from its last heartbeat.
start: warm
duration: 35s
cluster: { brokers: 3, controllers: 3 }
topics: { orders: { assignment: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 20/s } }
timeline:
  - { id: kill, at: 10s, crash: [broker 1, controller], for: 22s }
variants:
  with-controller: {}
  leader-only: { timeline.kill.crash: broker 1 }
expect:
  - with-controller:
      - elapsed(kill, controller_changes() == 1) between 1.4s and 8.5s
      - elapsed(kill, fenced(broker 1)) - elapsed(kill, controller_changes() == 1) between 8.9s and 10.2s
  - leader-only: [controller_changes() == 0, "elapsed(kill, fenced(broker 1)) between 7s and 10.2s"]
  - leader(orders-0) == 2
  - lost(shop) == 0
show:
  - time until broker 1 is fenced: elapsed(kill, fenced(broker 1))
plots: [availability]
ask:
  - question: The leader and the active controller crash. The session timeout is 9 s. When is a new leader elected?
    until: kill
    variant: with-controller
    answers:
      - as soon as there is a new controller: elapsed(kill, leader(orders-0) == 2) < 7s
      - about 9 s after the leader's last heartbeat: elapsed(kill, leader(orders-0) == 2) between 7s and 10.2s
      - 9 s after the new controller has become active: elapsed(kill, leader(orders-0) == 2) > 10.2s
    overlooked: The new controller does not know the time of the last heartbeat, so it starts each session again.
    next: Why does a combined node make this case more likely?
    next.answer: >-
      A combined node is both a broker and a controller. If the node of the active controller fails, that one failure
      also takes down all partition leaders on it. With dedicated controllers, two separate nodes must fail together.
