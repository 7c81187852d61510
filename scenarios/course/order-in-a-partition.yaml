# Which order does Kafka guarantee?
# yaml-language-server: $schema=../scenario.schema.json
name: The order of records
about: >-
  Kafka guarantees no order between partitions. In this run, the consumer receives all records of one partition first.
step:
  idea: >-
    A consumer receives the records of one partition in the order of their offsets. Here the producer "shop" uses no
    key, so a record can go to any partition. It has written three events of one purchase: first "new", then "paid",
    then "shipped". They are in two partitions.
  interview: >-
    Kafka guarantees order only within a partition. Events that must stay in order need the same key. One order for all
    records needs a topic with one partition.
  try: with all three events in one partition
  tried: >-
    The consumer receives "new", "paid" and "shipped". The same key for all events of a purchase has this effect.
ask:
  - question: >-
      The consumer "billing" now reads both partitions. In which order does it receive the events?
    until: now
    variant: original
    answers:
      - always in the order of writing: read(billing) == [new, paid, shipped]
      - possibly in another order: read(billing) != [new, paid, shipped]
variants:
  original: {}
  changed:
    timeline.second.partition: 0
expect:
  - original:
      - read(billing) != [new, paid, shipped]
      - delivered(billing) == 3
  - changed:
      - read(billing) == [new, paid, shipped]
plots: ordering
show:
  - order at the consumer: read(billing)
settle: 0s
topics: { orders: { assignment: [[1], [2]] } }
producers: { shop: { topic: orders } }
consumers:
  billing: { assign: [orders-0, orders-1], commit: none, start: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { send: shop, values: [new], partition: 0 }
  - { id: second, send: shop, values: [paid], partition: 1 }
  - { send: shop, values: [shipped], partition: 0 }
  - wait: 1s
  - { id: now, start: billing }
  - wait: 2s
