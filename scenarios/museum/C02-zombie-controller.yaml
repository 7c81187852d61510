# What can a controller do after it has been replaced?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: zombie controller, two controllers, split brain, controller epoch, STALE_CONTROLLER_EPOCH, KAFKA-6082
name: In Kafka 1.0, a replaced controller can still write a new leader to ZooKeeper
about: |
  Broker 1 is the controller and loses its connection to ZooKeeper. Broker 4 asks it for a controlled shutdown, and the
  request waits. The session of broker 1 expires, and another broker becomes the controller. When the connection
  returns, a controller of Kafka 1.0 first completes the waiting request in its new session. It writes a new leader to
  ZooKeeper and reports success. The brokers reject its requests with STALE_CONTROLLER_EPOCH, so broker 4 stops while it
  still acts as the leader. From Kafka 1.1 on, the controller resigns first. Broker 4 then waits for 5 s and asks the
  new controller, which moves the leadership.
start: warm
duration: 40s
cluster: { brokers: 4, zookeeper: 3 }
topics: { orders: { assignment: [[4, 3, 2]], config: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 10/s, config: { acks: all, enable.idempotence: true, retries: 100 } } }
timeline:
  - { id: split, at: 5s, cut: broker 1, from: zookeeper, for: 12s }
  - { id: halt, at: 6s, shutdown: broker 4, for: 30s }
variants:
  kafka-1-0: { kafka: "1.0" }
  kafka-1-1: { kafka: "1.1" }
expect:
  - kafka-1-0:
      - elapsed(split.end, leader(orders-0) == 3) < 4.5s
      - elapsed(halt, believes(broker 3, leader(orders-0)) == 3) - elapsed(halt, leader(orders-0) == 3) > 90ms
  - kafka-1-1:
      - elapsed(split.end, leader(orders-0) == 3) > 5s
      - elapsed(halt, believes(broker 3, leader(orders-0)) == 3) - elapsed(halt, leader(orders-0) == 3) < 50ms
  - controller() in [2, 3, 4] at 16s
  - lost(shop) == 0
show:
  - time to the write (in 1.0 by the replaced controller, in 1.1 by its successor):
      elapsed(split.end, leader(orders-0) == 3)
  - time until the new leader knows of it: elapsed(split.end, believes(broker 3, leader(orders-0)) == 3)
ask:
  - question: In Kafka 1.0, a replaced controller reconnects with a controlled shutdown in progress. What does it do?
    until: halt
    variant: kafka-1-0
    answers:
      - it writes a new leader to ZooKeeper: elapsed(split.end, leader(orders-0) == 3) < 4.5s
      - it resigns, and its successor moves the leader: elapsed(split.end, leader(orders-0) == 3) between 5s and 20s
      - it keeps the request until broker 4 gives up: elapsed(split.end, leader(orders-0) == 3) > 20s
    overlooked: The controller epoch protects the brokers. In Kafka 1.0, ZooKeeper does not check it.
    next: Why can a replaced KRaft controller not commit a change?
    next.answer: >-
      A change is committed only when a majority of the controllers has it in the metadata log. A majority has moved to
      the newer epoch and no longer replicates from the old controller. Brokers apply only committed changes.
plots:
  - Leader of orders-0 (broker ID), in ZooKeeper: leader(orders-0)
  - Leader of orders-0 (broker ID), known to broker 3: believes(broker 3, leader(orders-0))
  - latency
