# One key has 80% of the records. What do you gain and lose if you spread it over four partitions?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: salting, key salting, custom partitioner, partitioner.class, hot key, hot partition, data skew
# keywords: spread a key, dedicated partition, order per key
name: Salting a hot key lets the consumers keep up, and the key loses its order
about: |
  The busiest of 8 partitions gets 82% of the records, and its consumer cannot keep up. A custom partitioner sends the
  hot key to four partitions in turn. The busiest partition then gets 23%, and no backlog builds up. But four
  consumers now receive the records of that key, in no common order. The remaining consumer lag consists of records
  that the consumers have processed since their last auto-commit.
start: warm
duration: 30s
settle: 0s
topics:
  clicks: { partitions: 8 }
producers:
  web: { topic: clicks, rate: 500/s, key: "hot(80%, 100)" }
consumers:
  stats: { topics: [clicks], members: 8, process: 5ms, config: { max.poll.records: 50 } }
variants:
  hashed: {}
  salted: { producers.web.partition: { k0: [0, 1, 2, 3], others: hash } }
expect:
  - hashed: ["partition_share(web, clicks-1) between 81% and 84%", "position_lag(stats) > 4000"]
  - hashed: out_of_order(stats, key) == 0
  - salted: ["partition_share(web, clicks-1) between 21% and 24%", "position_lag(stats) < 200"]
  - salted: out_of_order(stats, key) > 1000
show:
  - unread after 30 s: position_lag(stats)
  - share of partition 1: partition_share(web, clicks-1)
  - records out of order for their key: out_of_order(stats, key)
ask:
  - question: >-
      One key has 80% of the records, and its consumer falls behind. A custom partitioner now sends that key to four
      partitions in turn. What is the result?
    variant: salted
    answers:
      - the backlog keeps growing, because it is still one key: position_lag(stats) > 4000
      - the group keeps up, and the order stays: ["position_lag(stats) < 200", "out_of_order(stats, key) == 0"]
      - the group keeps up, and the order is lost: ["position_lag(stats) < 200", "out_of_order(stats, key) > 0"]
    overlooked: Kafka orders records within a partition. A key keeps its order only while it stays in one partition.
    next: Which applications can accept that?
    next.answer: >-
      Applications whose result does not depend on the order can accept it, such as click counts, sums and log
      collection. They must merge the partial results of the four partitions. Applications that apply state changes in
      sequence cannot accept it.
