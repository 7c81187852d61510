# A partition is added to a topic. Can consumers with auto.offset.reset=latest miss records?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: auto.offset.reset=latest, messages lost after adding partitions, new partition not consumed
# keywords: partition discovery, earliest vs latest, metadata.max.age.ms, skipped records
name: auto.offset.reset=latest skips the first records of a newly added partition
about: |
  Yes. They miss everything that is written to the new partition before it is assigned. Consumers discover new
  partitions only when they refresh their metadata, every metadata.max.age.ms (5 min). The group then rebalances, finds
  no committed offset and resets to the log end. With earliest, nothing is skipped. Use latest only for the first start
  of a group, and earliest after that.
start: warm
duration: 6min
topics:
  orders: { assignment: [[1, 2, 3]] }
producers:
  checkout: { topic: orders, rate: 20/s, partition: round_robin, config: { metadata.max.age.ms: 1000 } }
consumers:
  billing: { topics: [orders], config: { auto.offset.reset: latest } }
timeline:
  - { id: grow, at: 30s, add_partitions: orders, to: 2 }
variants:
  latest: {}
  earliest: { consumers.billing.config.auto.offset.reset: earliest }
expect:
  - elapsed(grow, owner(billing, orders-1) == billing/1) between 230s and 310s
  - latest: skipped(billing, orders-1) between 2000 and 3100
  - earliest: skipped(billing, orders-1) == 0
  - skipped(billing, orders-0) == 0
plots: [end-to-end, skipped]
ask:
  - question: >-
      A topic gets a second partition, and its consumers use auto.offset.reset=latest. Which records of the new
      partition do they miss?
    until: grow
    variant: latest
    answers:
      - none, they subscribe to the topic: skipped(billing, orders-1) == 0
      - those of the first second: skipped(billing, orders-1) between 1 and 50
      - those of several minutes: skipped(billing, orders-1) between 2000 and 3100
    overlooked: Consumers refresh their metadata every five minutes and then start at the end of the new partition.
    next: What changes with auto.offset.reset=earliest?
    next.answer: >-
      No record is skipped, because the consumers start at the beginning of the new partition. They still discover it
      only at their next metadata refresh, so its first records arrive up to five minutes late.
