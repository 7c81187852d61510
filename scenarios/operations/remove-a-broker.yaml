# How do you remove a broker, and what happens to its partitions?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: decommission a broker, remove a broker, scale in, shrink the cluster, unregister, kafka-cluster.sh
# keywords: drain a broker, under-replicated after decommission, replicas are not replaced
name: Reassign a broker's replicas before you remove it
about: |
  Reassign its replicas first, and then shut it down and unregister it. Kafka also unregisters a broker that still has
  replicas. The broker then stays in the replica lists, and its partitions are under-replicated until you reassign them.
  A partition whose only replica was on that broker has no leader. Here __consumer_offsets has a replica on the broker,
  too, so it must move like any other topic.
start: warm
duration: 30s
settle: 0s
cluster: { brokers: 4 }
topics:
  orders: { assignment: [[4, 1, 2]] }
  metrics: { assignment: [[4]] }
  __consumer_offsets: { assignment: [[2, 3, 4]] }
producers:
  checkout: { topic: orders, rate: 10/s }
consumers:
  billing: { topics: [orders] }
timeline:
  - { at: 8s, reassign: [orders, __consumer_offsets], to: [3, 1, 2] }
  - { reassign: metrics, to: [1] }
  - { id: removal, at: 15s, remove_broker: 4, gets: ok }
variants:
  not-drained: { timeline: [{ id: removal, at: 15s, remove_broker: 4, gets: ok }] }
  drained: {}
expect:
  - not registered(broker 4)
  - failed(checkout) == 0
  - not-drained: ["replicas(orders-0) == [4, 1, 2]", "isr(orders-0) == [1, 2]", leader(metrics-0) == none]
  - drained: ["isr(orders-0) == [1, 2, 3]", leader(metrics-0) == 1, under_replicated() == 0]
plots: [availability]
ask:
  - question: A partition has its replicas on brokers 4, 1 and 2. You shut broker 4 down and unregister it. What follows?
    until: removal
    variant: not-drained
    answers:
      - the partition stays under-replicated: isr(orders-0) == [1, 2]
      - the controller creates a replica on broker 3: isr(orders-0) == [1, 2, 3]
      - the controller refuses to unregister the broker: registered(broker 4)
    overlooked: Only a reassignment changes the replicas of a partition.
    next: How do you repair such a partition after the broker is gone?
    next.answer: >-
      Reassign the partition to running brokers, for example to 3, 1 and 2, with kafka-reassign-partitions.sh. The new
      replica copies the log from the current leader. A partition whose only replica was on the removed broker cannot be
      recovered this way.
