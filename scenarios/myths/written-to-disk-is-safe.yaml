# Kafka writes to disk, so does an acknowledged record survive a power failure?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: fsync, flush.messages, page cache, flush to disk, log.flush.interval.messages, persistence
# keywords: does Kafka write to disk before ack, fsync vs replication, power failure with one replica
name: An acknowledged record can stay in the page cache, unflushed, for about 30 s
about: |
  Not with one replica. Kafka does not fsync before it acknowledges. It writes to the page cache, and the operating
  system flushes the data up to about 35 s later. With one replica, a power failure loses these unflushed records. Three
  replicas on three machines lose nothing here, because only one machine loses power. flush.messages=1 forces an fsync
  for every batch. That is safe with one replica too, but it makes every write slower.
start: warm
duration: 2min
topics:
  orders: { partitions: 1, replication.factor: 1 }
producers:
  shop: { topic: orders, rate: 100/s }
timeline:
  - { id: dark, at: 55s, power_loss: leader of orders-0, for: 15s }
variants:
  one-copy: {}
  flush-each: { topics.orders.config.flush.messages: 1 }
  three-copies: { topics.orders.replication.factor: 3 }
show:
  - median produce latency: latency(shop, p50)
plots: [latency, lost]
expect:
  - one-copy: lost(shop) > 500
  - flush-each: lost(shop) == 0
  - three-copies: lost(shop) == 0
  - one-copy: [lost(shop) between 2500 and 3600, "latency(shop, p50) < 7.2ms"]
  - flush-each: latency(shop, p50) > 7.5ms
ask:
  - question: >-
      A topic has one replica. Its broker loses power and restarts. What happens to the records that were acknowledged
      in the last minute?
    until: dark
    variant: one-copy
    answers:
      - all of them survive on disk: lost(shop) == 0
      - the last one or two are lost: lost(shop) between 1 and 50
      - thousands of them are lost: lost(shop) > 500
    overlooked: A write goes to the page cache first, and Kafka does not wait for the disk.
    next: Why is this not a problem with three replicas?
    next.answer: >-
      With acks=all, every in-sync replica has the record before it is acknowledged. If one machine loses power, another
      replica becomes the leader and still has the record. Records can still be lost if all replicas lose power
      together.
