# What are topics, partitions, offsets, keys, producers and consumer groups in Kafka?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: what is Kafka, basics, core concepts, topic, partition, offset, record key, producer, consumer group
# keywords: partitioner, architecture, introduction
name: A topic is split into partitions, and a record's key selects its partition
about: |
  A producer sends records to a topic. A record has a key, a value, a timestamp and optional headers. A topic is split
  into partitions. Each partition is an append-only log, and a record's position in that log is its offset. The producer
  hashes the key to choose the partition, so the three records with key anna are stored in one partition, in order. A
  consumer group reads the topic, and each partition is assigned to one of its members.
start: warm
topics: { orders: { partitions: 3 } }
producers: { shop: { topic: orders, config: { linger.ms: 0 } } }
consumers: { billing: { topics: [orders], members: 3 } }
timeline:
  - { send: shop, batches: [[[anna, created]], [[greta, created]], [[anna, paid]], [[hans, created]], [[greta, paid]], [[anna, shipped]]] }
  - { wait: delivered(billing) == 6 }
expect:
  - values(orders-1) == [created, paid, shipped]
  - delivered(billing) == 6
  - values(orders-0) == [created, paid]
  - values(orders-2) == [created]
  - owners(billing) == [billing/1, billing/2, billing/3]
show:
  - partition 0 (key greta), read by billing/1: values(orders-0)
  - partition 1 (key anna), read by billing/2: values(orders-1)
  - partition 2 (key hans), read by billing/3: values(orders-2)
ask:
  - question: >-
      A producer sends three records with the key anna (created, paid, shipped) to a topic with three partitions. Where
      are they stored?
    answers:
      - one record in each partition: values(orders-1) == [created]
      - all three in one partition: values(orders-1) == [created, paid, shipped]
      - all three in every partition: values(orders-2) == [created, paid, shipped]
    overlooked: The hash of the key selects the partition, so records with the same key go to the same partition.
    next: Which partition does a record without a key go to?
    next.answer: >-
      The record can go to any partition. By default, the Java producer sends about batch.size bytes to one partition
      and then picks the next one at random. Records without a key therefore have no common order.
plots: [values]
