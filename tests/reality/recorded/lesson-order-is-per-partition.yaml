# The set-up of scenarios/ordering/order-is-per-partition.yaml as it was recorded, with a cold start.
name: Kafka keeps order only within a partition, so related records need the same key
duration: 40s
topics: { orders: { partitions: 3 } }
producers: { shop: { topic: orders, rate: 30/s, start: 8s, count: 30, key: sequence(10), config: { linger.ms: 0 } } }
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
  - events delivered after a later event of the same order: out_of_order(mail, key)
