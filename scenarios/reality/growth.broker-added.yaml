# yaml-language-server: $schema=../scenario.schema.json
name: A new broker gets no existing replicas
about: |
  Kafka never moves replicas by itself. Only new partitions are placed on the new broker.
duration: 40s
cluster: { brokers: 3, config: { auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  p: { topic: t, rate: 20/s, value.size: 16B, config: { acks: all } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { id: added, at: 5s, add_broker: 4 }
  - { id: made, at: 26s, create_topic: fresh, partitions: 4, replication.factor: 3, gets: ok }
expect:
  - registered(broker 4) at made
  - not fenced(broker 4) at made
  - leads(broker 4) == 0 at made
  - leads(broker 4) == 1
  - replicas(t-0) == [1, 2, 3] always
  - partition_epoch(t-0) == 0
  - gap(p) < 1s
  - rebalances(g) == 0
  - lost() == 0
  - duplicated() == 0
  - failed() == 0
