# Are more partitions always better?
# yaml-language-server: $schema=../scenario.schema.json
name: More partitions
about: >-
  The key now maps to another partition, and Kafka does not move old records. A consumer can receive paid before new.
step:
  idea: >-
    More partitions allow more members. But each one costs files and memory on the brokers, makes batches smaller, and
    adds time to a failover. You can add partitions, but not remove them. The partitioner takes the hash of the key
    modulo their number.
  interview: >-
    I size the partition count for the expected number of consumers, with some reserve. Too many partitions cost
    resources and recovery time. Adding partitions later remaps keys and can break their order.
  try: with the key anna
  tried: >-
    Some keys keep their partition, but only by chance.
ask:
  - question: >-
      The topic grows from two partitions to three. Later the shop writes hans:paid. Where is it stored?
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
