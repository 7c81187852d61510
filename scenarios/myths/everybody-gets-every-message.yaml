# Does every consumer of a Kafka topic receive every message?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: consumer group, group.id, publish-subscribe, pub/sub vs queue, broadcast, fan-out, same group id
# keywords: multiple consumer groups, competing consumers, consumer receives only some messages
name: Every consumer group receives all records; the members of a group share them
about: |
  No. Every consumer group receives every record, but Kafka assigns each partition to only one member of a group. Two
  applications with different group.id values each read all 1,000 orders. Two consumers with the same group.id read
  1,000 orders between them. A topic therefore works as a queue within a group and as publish-subscribe across groups.
start: warm
duration: 40s
topics:
  orders: { partitions: 4 }
producers:
  shop: { topic: orders, rate: 100/s, count: 1000, key: uniform(100) }
consumers:
  billing: { topics: [orders], members: 2 }
  mail: { topics: [orders] }
  audit: { topics: [orders] }
show:
  - records written: acked(shop)
  - records read by group billing: delivered(billing)
  - records read by member 1 of billing: delivered(billing/1)
  - records read by member 2 of billing: delivered(billing/2)
  - partitions of each member of billing: assignment(billing)
  - records read by group mail: delivered(mail)
  - records read by group audit: delivered(audit)
expect:
  - delivered(billing) == 1000
  - delivered(mail) == 1000
  - delivered(audit) == 1000
  - count(assignment(billing/1)) == 2
  - count(assignment(billing/2)) == 2
ask:
  - question: >-
      Two consumers with the same group.id read a topic with 1,000 orders. How many records do they receive in total?
    answers:
      - 2,000, all by each consumer: delivered(billing) == 2000
      - 1,000, split between the two: delivered(billing) == 1000
      - 1,000, all by the first consumer: [delivered(billing) == 1000, count(assignment(billing/2)) == 0]
    overlooked: Every group reads each partition, but only one member of the group does so.
    next: The topic has four partitions. What does a fifth consumer in the group receive?
    next.answer: >-
      One of the five consumers receives nothing, because each partition is assigned to only one member. That consumer
      stays idle until another member leaves or the topic gets more partitions.
plots: [values]
