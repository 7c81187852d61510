# Is the default replication factor 3, and what happens if I rely on the default?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: default.replication.factor, default replication factor, replication factor 1, RF=1, auto-created topics
# keywords: single replica, single point of failure, offline partition, why replicate
name: A topic created without a replication factor has only one replica
about: |
  No. default.replication.factor is 1. Only Kafka's internal topics default to 3. A partition with one replica is
  offline while its broker is down, here for about 90 s, and its data is lost if the disk fails. With three replicas,
  the failover to another broker takes about ten seconds. (In kafkasim, a topic gets three replicas unless the scenario
  says otherwise.)
start: warm
duration: 150s
topics: { orders: { assignment: [[1]] } }
producers: { shop: { topic: orders, rate: 100/s } }
timeline:
  - { id: kill, at: 20s, crash: leader of orders-0, for: 90s }
variants:
  one-copy: {}
  three-copies: { topics.orders.assignment: [[1, 2, 3]] }
expect:
  - one-copy: gap(shop) > 85s
  - three-copies: gap(shop) < 15s
  - lost(shop) == 0
  - one-copy: gap(shop) < 100s
  - three-copies: gap(shop) > 6s
show:
  - replicas: count(replicas(orders-0))
  - longest write outage after the leader crashes: gap(shop)
ask:
  - question: >-
      A topic was created without a replication factor. Its broker is down for 90 s. How long is the write outage?
    until: kill
    variant: one-copy
    answers:
      - about 10 s: gap(shop) < 15s
      - less than 1 s: gap(shop) < 1s
      - about 90 s: gap(shop) > 85s
    overlooked: default.replication.factor is 1.
    next: How do you find such topics before a broker fails?
    next.answer: >-
      Run kafka-topics.sh --describe, and look for topics with a replication factor of 1. An alert on under-replicated
      partitions does not find them, because their only replica is in sync. Add replicas with a partition reassignment.
