# Why does a deleted topic come back?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: delete a topic, topic is recreated, auto.create.topics.enable, automatic topic creation
# keywords: allow.auto.create.topics, num.partitions, default.replication.factor, UNKNOWN_TOPIC_OR_PARTITION
name: A running producer creates a deleted topic again, with the broker's defaults
about: |
  A client still uses it. After the deletion, the producer asks for the topic's metadata, and auto.create.topics.enable
  is true by default. The broker then has the topic created again with its own defaults: one partition and one replica.
  The old records and the old settings are gone. With auto.create.topics.enable=false, the topic stays deleted and the
  producer's sends fail.
start: warm
duration: 30s
topics:
  orders: { partitions: 3, config: { min.insync.replicas: 2 } }
producers:
  checkout:
    topic: orders
    rate: 10/s
    key: uniform(50)
    config: { max.block.ms: 5000, delivery.timeout.ms: 10000, request.timeout.ms: 5000 }
timeline:
  - { id: deletion, at: 10s, delete_topic: orders, gets: ok }
variants:
  default: {}
  disabled: { cluster.config: { auto.create.topics.enable: false } }
expect:
  - lost() == 0
  - removed(checkout) between 95 and 105
  - default: [in_log(checkout) > 190, leader(orders-0) != none, leader(orders-1) == none]
  - disabled: [in_log(checkout) == 0, leader(orders-0) == none, failed(checkout) > 0]
show:
  - partitions before the deletion: count(leader(orders)) at deletion
  - partitions at the end: count(leader(orders))
  - replicas of orders-0 before the deletion: count(replicas(orders-0)) at deletion
  - replicas of orders-0 at the end: count(replicas(orders-0))
plots: [availability]
ask:
  - question: You delete a topic with three partitions while its producer runs. The brokers have default settings. What follows?
    until: deletion
    variant: default
    answers:
      - the topic returns with one partition: [leader(orders-0) != none, leader(orders-1) == none]
      - the topic returns with three partitions: leader(orders-1) != none
      - the topic stays deleted, and every send fails: leader(orders-0) == none
    overlooked: A metadata request for a missing topic creates it, with num.partitions and default.replication.factor.
    next: Which setting keeps a consumer from creating the topic?
    next.answer: >-
      Set allow.auto.create.topics=false in the consumer; the Java default is true. The Java producer has no such
      setting. auto.create.topics.enable=false on the brokers prevents automatic creation for all clients.
