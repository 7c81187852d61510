# Half of all records have the same key, and its partition lags. Do more partitions and consumers help?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: hot key, hot partition, more partitions do not help, lag on one partition, key skew, per-partition lag
# keywords: scaling limit, celebrity problem
name: More partitions and consumers do not fix a hot key
about: |
  Only a little. A key maps to one partition, and one consumer reads that partition. The hot partition gets half of the
  traffic plus its share of the rest, about 125 of 200 records/s, but a consumer processes only 80/s. Doubling the
  partitions moves some of the other keys away, but the hot key alone still brings 100 records/s. The total consumer lag
  of the group hides the cause: three of the four partitions have almost no lag.
start: warm
duration: 2min
settle: 0s
topics:
  orders: { partitions: 4 }
producers:
  checkout: { topic: orders, rate: 200/s, key: "hot(50%, 1000)" }
consumers:
  billing: { topics: [orders], members: 4, process: 12500us, config: { max.poll.records: 50 } }
variants:
  four: {}
  eight: { topics.orders.partitions: 8, consumers.billing.members: 8 }
expect:
  - four: position_lag(billing) between 3500 and 6500
  - eight: position_lag(billing) between 2500 and 4500
  - four: partition_share(checkout, orders-1) between 59% and 66%
  - four: ["position_lag(billing, orders-0) < 50", "position_lag(billing, orders-2) < 50"]
  - four: position_lag(billing, orders-3) < 50
plots: [partition-lag]
ask:
  - question: >-
      Half of all records have the same key, and its partition lags by thousands of records. You double the partitions
      and the consumers. What happens to the lag?
    variant: eight
    answers:
      - it drops to almost zero: position_lag(billing) < 500
      - it stays in the thousands: position_lag(billing) between 2500 and 4500
    overlooked: A key maps to one partition, and only one consumer in the group reads that partition.
    next: How can you split the load of a single key?
    next.answer: >-
      Add a salt or a second field to the key, so that its records spread over several partitions. The records of that
      key then lose their common order. Consumers must also merge any results per key.
