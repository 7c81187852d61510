# Two services were copied from one template and have the same group.id. Does each get all records?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: same group.id, shared group id, consumer misses half of the messages, only some messages arrive
# keywords: two applications in one consumer group, copied configuration, every other message is missing
name: Services that share a group.id each miss a part of the records
about: |
  No. The coordinator knows only the group.id, so it treats both services as instances of one application. It gives
  each partition to one of them. Each service misses the records of the other's partition. Nothing reports an error,
  and the consumer lag stays low, because the group as a whole reads everything. With a group.id for each service, both
  get all records.
start: warm
duration: 30s
topics:
  orders: { partitions: 2 }
producers:
  checkout: { topic: orders, rate: 20/s, partition: round_robin }
consumers:
  billing: { topics: [orders], group: shop }
  shipping: { topics: [orders], group: shop }
variants:
  one-id: {}
  two-ids: { consumers.billing.group: billing, consumers.shipping.group: shipping }
expect:
  - one-id: [delivered(billing) == 300, missed(billing) == 300, missed(shipping) == 300]
  - two-ids: [delivered(billing) == 600, delivered(shipping) == 600]
show:
  - records that billing gets: delivered(billing)
  - records that shipping gets: delivered(shipping)
ask:
  - question: >-
      Billing and shipping subscribe to a topic with two partitions, and have the same group.id. The producer writes 300
      records to each partition. How many records does billing get?
    variant: one-id
    answers:
      - all 600: delivered(billing) == 600
      - the 300 of one partition: delivered(billing) == 300
      - none, because the coordinator rejects the second service: delivered(billing) == 0
    overlooked: A group divides its partitions among all members, whichever application they belong to.
    next: How would you notice this in production?
    next.answer: >-
      kafka-consumer-groups.sh --describe --members lists the client ids and hosts of both services in one group. The
      consumer lag shows nothing.
