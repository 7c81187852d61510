# How many partitions do I need? Are 10 enough for 1,000 records/s if a consumer processes 100 records/s?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: how many partitions, partition count, partition sizing, sizing formula, headroom, capacity planning
# keywords: uneven key distribution, murmur2, target throughput
name: Ten partitions for ten consumers at full load fall behind on uneven keys, and fifteen keep up
about: |
  No. The usual formula, max(target rate / producer rate, target rate / consumer rate), gives 10 and leaves no headroom.
  murmur2 spreads 1,000 equally active keys over 10 partitions as 102, 85, 112, 99, 111, 99, 97, 101, 117 and 77. Five
  partitions receive more than 100 records/s, and their lag grows by 43 records/s in total, although the group as a
  whole has enough capacity. With 12 partitions and consumers, one partition (105 keys) still falls behind. With 15 the
  busiest partition has 78 keys, and the group keeps up.
start: warm
duration: 2min
settle: 0s
topics:
  t: { partitions: 10 }
producers:
  p: { topic: t, rate: 1000/s, key: sequence(1000) }
consumers:
  g: { topics: [t], members: 10, process: 10ms, config: { max.poll.records: 100 } }
variants:
  ten: {}
  twelve: { topics.t.partitions: 12, consumers.g.members: 12 }
  fifteen: { topics.t.partitions: 15, consumers.g.members: 15 }
expect:
  - ten: [position_lag(g) between 4800 and 6600, "position_lag(g, t-8) between 1900 and 2500", "position_lag(g, t-9) < 200"]
  - ten: ["partition_share(p, t-8) between 11 and 12"]
  - twelve: ["position_lag(g, t-10) between 450 and 1000", position_lag(g) < 3000]
  - fifteen: position_lag(g) < 2500
  - ten: ["partition_share(p, t-0) between 10.15 and 10.25", "partition_share(p, t-1) between 8.45 and 8.55"]
  - ten: ["partition_share(p, t-2) between 11.15 and 11.25", "partition_share(p, t-3) between 9.85 and 9.95"]
  - ten: ["partition_share(p, t-4) between 11.05 and 11.15", "partition_share(p, t-5) between 9.85 and 9.95"]
  - ten: ["partition_share(p, t-6) between 9.65 and 9.75", "partition_share(p, t-7) between 10.05 and 10.15"]
  - ten: ["partition_share(p, t-8) between 11.65 and 11.75", "partition_share(p, t-9) between 7.65 and 7.75"]
  - twelve: partition_share(p, t-10) between 10.45 and 10.55
  - fifteen: partition_share(p, t-2) between 7.75 and 7.85
ask:
  - question: >-
      1,000 equally active users send 1,000 records/s in total, keyed by user. A consumer can process 100 records/s, so
      you use 10 partitions and 10 consumers. Does the group keep up?
    variant: ten
    answers:
      - no, exactly one partition falls behind: position_lag(g) between 1600 and 2900
      - no, several partitions fall behind: position_lag(g) between 4800 and 6600
      - yes, the capacity is exactly enough: position_lag(g) < 1500
    overlooked: Keys do not hash evenly over partitions, and the formula leaves no headroom for that.
    next: How many partitions would you choose?
    next.answer: >-
      Choose about 15 here, with one consumer each. The busiest partition then receives 78 records/s, while with 12
      partitions it still receives 105. Add more if you expect growth, because adding partitions later moves keys.
labels: { p: producer, g: consumer group }
