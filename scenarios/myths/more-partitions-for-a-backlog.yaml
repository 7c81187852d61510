# My consumers cannot catch up. Does adding partitions help with the existing backlog?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: add partitions to reduce lag, existing backlog, increase partition count, existing data not redistributed
# keywords: repartition, drain backlog, new partitions are empty, scale out
name: Adding partitions does not redistribute an existing backlog
about: |
  No. Kafka never moves existing records to another partition. Here 18,000 records wait in three partitions, and three
  of the six consumers are idle. After three partitions are added, the idle consumers own them but receive only new
  records. The backlog takes almost as long to drain as without the change. In addition, about half of the keys now map
  to a different partition. Their new records overtake the older ones in the backlog, which breaks per-key ordering.
duration: 2min
settle: 0s
topics:
  orders: { partitions: 3, preload: { records: 6000, spacing: 1ms, batch: 100 } }
producers:
  shop: { topic: orders, rate: 60/s, key: uniform(600), config: { metadata.max.age.ms: 5000 } }
consumers:
  billing: { topics: [orders], members: 6, process: 5ms, config: { auto.offset.reset: earliest, metadata.max.age.ms: 5000, max.poll.records: 50 } }
timeline:
  - { id: grow, at: 10s, add_partitions: orders, to: 6 }
  - { id: later, at: 30s, note: the remaining backlog is measured }
variants:
  six: {}
  three: { timeline.grow.at: 119s }
show:
  - unread at 10 s, before partitions are added: unread(billing) at 10s
  - unread 20 s later: unread(billing) at later
plots:
  - Backlog: unread(billing)
  - Records delivered out of key order: out_of_order(billing, key)
expect:
  - six: count(assignment(billing/6)) == 1 at later
  - unread(billing) > 1000 at later
  - six: split_keys(shop) > 100
  - unread(billing) between 18000 and 18200 at 1s
  - time(unread(billing) < 100) between 36s and 43s
  - six: [split_keys(shop) between 200 and 330, "out_of_order(billing, key) > 100"]
ask:
  - question: >-
      Thousands of records wait in three partitions, and three of six consumers are idle. You add three partitions. What
      do the idle consumers read?
    until: grow
    variant: six
    answers:
      - their share of the backlog: processed(billing, orders-3) > 2000
      - only newly written records: processed(billing, orders-3) between 1 and 1500
      - nothing until they restart: processed(billing, orders-3) == 0
    overlooked: A record stays in the partition to which it was written.
    next: What happens to per-key ordering?
    next.answer: >-
      The order breaks for about half of the keys, because they now map to a new partition. Their new records are
      consumed immediately, while their older records still wait in the backlog of the old partition.
