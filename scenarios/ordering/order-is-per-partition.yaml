# Does Kafka guarantee message order? Can a consumer see "shipped" before "created"?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: ordering guarantee, message order, out of order, order per partition, partition key, choosing a key
# keywords: global order, total order, single partition, FIFO
name: Kafka keeps order only within a partition, so related records need the same key
about: |
  Kafka guarantees order only within a partition. A consumer can see "shipped" first if the events of an order are in
  different partitions. Here group mail starts after all events are written and reads one partition after another. With
  a single partition, or with the order ID as the key, the events of each order arrive in sequence. With round-robin
  partitioning over three partitions, some events arrive after a later event of the same order.
start: warm
duration: 40s
topics: { orders: { partitions: 3 } }
producers: { shop: { topic: orders, rate: 30/s, count: 30, key: sequence(10), config: { linger.ms: 0 } } }
consumers: { mail: { topics: [orders], start: 20s, config: { auto.offset.reset: earliest } } }
variants:
  one-partition: { topics.orders.partitions: 1 }
  keyed: {}
  in-turn: { producers.shop.partition: round_robin }
expect:
  - one-partition: out_of_order(mail, key) == 0
  - keyed: out_of_order(mail, key) == 0
  - in-turn: out_of_order(mail, key) > 0
show:
  - events in each partition: log_end(orders)
  - events delivered after a later event of the same order: out_of_order(mail, key)
ask:
  - question: >-
      Ten orders have three events each. The producer spreads the events round-robin over three partitions. Does a
      consumer receive the events of each order in sequence?
    variant: in-turn
    answers:
      - yes, Kafka keeps the order of a topic: out_of_order(mail, key) == 0
      - no, some events arrive out of order: out_of_order(mail, key) > 0
      - yes, but some events arrive twice: redelivered(mail) > 0
    overlooked: A consumer reads each partition independently of the others.
    next: What would you use as the key?
    next.answer: >-
      Use the order ID. All events of one order then go to the same partition and stay in sequence, while different
      orders spread over all partitions.
plots: ordering
