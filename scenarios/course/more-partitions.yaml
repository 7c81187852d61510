# Are more partitions always better?
# yaml-language-server: $schema=../scenario.schema.json
name: More partitions
about: >-
  The partitioner divides the hash of the key by the number of partitions and uses the remainder. The key hans now gives
  another partition, and Kafka does not move old records. A consumer can receive "paid" before "new".
step:
  idea: >-
    With more partitions, more members of a group can work. But each partition costs files and memory on the brokers,
    makes batches smaller, and adds time to a failover. You can add partitions, but not remove them.
  interview: >-
    I size the partition count for the expected number of consumers, with some reserve. Too many partitions cost
    resources and recovery time. Adding partitions later moves keys to other partitions and can break the order of their
    records.
  try: with the key anna
  tried: >-
    Some keys keep their partition, but only by chance.
ask:
  - question: >-
      The topic grows from two partitions to three. Later the producer "shop" writes hans:paid. Where is it stored?
    until: now
    variant: original
    answers:
      - after hans:new, in the same partition: log_end(orders-2) == 0
      - in another partition than hans:new: values(orders-2) == [paid]
variants:
  original: {}
  changed:
    timeline.first.batches: [[[anna, new]]]
    timeline.second.batches: [[[anna, paid]]]
expect:
  - original:
      - values(orders-2) == [paid]
  - changed:
      - values(orders-1) == [new, paid]
plots: ordering
settle: 0s
topics: { orders: { assignment: [[1], [2]] } }
producers: { shop: { topic: orders, config: { metadata.max.age.ms: 5s } } }
timeline:
  - { id: first, send: shop, batches: [[[hans, new]]] }
  - wait: 1s
  - { id: now, add_partitions: orders, to: 3 }
  - wait: 10s
  - { id: second, send: shop, batches: [[[hans, paid]]] }
  - wait: 1s
