# yaml-language-server: $schema=../scenario.schema.json
name: Do the records of one key stay in order?
start: warm
duration: 12s
topics:
  orders: { partitions: 3 }
producers:
  checkout: { topic: orders, rate: 2/s, key: sequence(4), partition: round_robin }
consumers:
  shipping: { topics: [orders], members: 3, process: 100ms }
timeline:
  - { id: fault, at: 3.9s, slow: shipping/1, process: 3s }
variants:
  harm: {}
  one-in-flight: { producers.checkout.config.max.in.flight.requests.per.connection: 1 }
  by-key: { producers.checkout.partition: { others: hash } }
  one-partition: { topics.orders.partitions: 1 }
  six-partitions: { topics.orders.partitions: 6 }
expect:
  - harm: out_of_key_order(shipping) == 4
  - one-in-flight: out_of_key_order(shipping) == 4
  - by-key: [out_of_key_order(shipping) == 0, split_keys(checkout) == 0]
  - one-partition: [out_of_key_order(shipping) == 0, "owner(shipping, orders-0) == shipping/1"]
  - six-partitions: [out_of_key_order(shipping) == 4, split_keys(checkout) == 4]
challenge:
  measure: order
  setup: This producer ignores keys, and writes to three partitions in turn.
  button: Slow down consumer 1
  causes:
    The records of one key go to different partitions.: time(acked(checkout) == 5)
    Consumer 1 becomes slow, and the others overtake it.: fault
  goal: out_of_key_order(shipping) == 0
  rule: Kafka keeps the order only within a partition, so the records of a key must share one.
  repairs:
    one-in-flight:
      button: Send one request at a time
      explanation: This protects the order within a partition. Each key is still in several partitions.
    by-key:
      button: Choose the partition by key
      explanation: All records of a key now go to one partition, and one consumer processes them.
      cost: The keys of the slow consumer still wait.
    one-partition:
      button: Use one partition
      explanation: One consumer now gets all records, in the order of the log.
      cost: Two consumers are idle, and all keys wait for the slow one. Another repair costs less.
    six-partitions:
      button: Use six partitions
      explanation: The records of one key still go to different partitions and consumers.
