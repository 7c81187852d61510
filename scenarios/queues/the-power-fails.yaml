# A server loses power just after acknowledging a message. Do Kafka, RabbitMQ and Redis still have it?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: Kafka vs RabbitMQ durability, Kafka vs Redis, Redis persistence, RDB vs AOF, appendfsync, publisher confirms
# keywords: quorum queue vs classic queue, single broker, power loss
name: An acknowledged message survives a power loss only if it was replicated or flushed
about: |
  Kafka does not fsync by default. With three replicas the other brokers still have all 1,000 orders, but a single
  broker loses all of them here. A classic RabbitMQ queue runs on one node and confirms messages before it flushes them,
  so it loses them too. A quorum queue has replicas on other nodes and loses none. Redis keeps what its last snapshot or
  fsync covered. With snapshots that is 0 or about 100 orders here. With an append-only file it loses up to one second
  of orders (appendfsync everysec) or none (always).
start: warm
duration: 60s
topics:
  orders: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  alone: { assignment: [[1]], config: { min.insync.replicas: 1 } }
queues:
  { classic: {}, quorum: { kind: quorum }, just-saved: { kind: redis }, long-idle: { kind: redis, last.save: 10min },
    every-second: { kind: redis, saves: every_second }, always: { kind: redis, saves: always } }
producers:
  shop: { topic: orders, rate: 100/s, count: 1000 }
  shop-alone: { topic: alone, rate: 100/s, count: 1000 }
  store: { queue: [classic, quorum, just-saved, long-idle, every-second, always], rate: 100/s, count: 1000 }
timeline:
  - wait: messages(always) == 1000
  - { id: last, wait: acked(shop-alone) == 1000 }
  - { id: dark, after: last, delay: 5ms, power_loss: [broker 1, classic, quorum, just-saved, long-idle, every-second, always], for: 20s }
expect:
  - lost(shop) == 0
  - lost(shop-alone) == 1000
  - messages(classic) == 0
  - messages(quorum) == 1000
  - messages(just-saved) == 0
  - messages(long-idle) between 100 and 110
  - messages(every-second) between 900 and 1000
  - messages(always) == 1000
show:
  - orders left out of 1,000, Kafka with three replicas: in_log(shop)
  - ... Kafka with a single broker: in_log(shop-alone)
  - ... RabbitMQ classic queue: messages(classic)
  - ... RabbitMQ quorum queue: messages(quorum)
  - ... Redis, snapshot just before the run: messages(just-saved)
  - ... Redis, snapshot 10 min before the run: messages(long-idle)
  - ... Redis, appendfsync everysec: messages(every-second)
  - ... Redis, appendfsync always: messages(always)
ask:
  - question: >-
      A single Kafka broker has acknowledged 1,000 orders in the last 10 s. Now its machine loses power. How many orders
      are left?
    until: dark
    answers:
      - all of the orders: lost(shop-alone) == 0
      - all except the last second: lost(shop-alone) between 1 and 200
      - none of the orders: lost(shop-alone) == 1000
    overlooked: Kafka acknowledges records that are in the page cache and leaves flushing to the operating system.
    next: Why is that usually safe with three replicas?
    next.answer: >-
      With acks=all, the other in-sync replicas also have each acknowledged order, and separate machines rarely lose
      power together. One of those replicas becomes the leader. If all three lose power at once, the unflushed orders
      are still lost.
plots: [values]
