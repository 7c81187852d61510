# My consumers are too slow. Does it help to start more consumers than there are partitions?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: more consumers than partitions, idle consumers, scale consumers, consumer parallelism
# keywords: maximum consumers in a group, horizontal scaling, consumer group, partition assignment, autoscaling
name: With three partitions, six consumers process no more records than three
about: |
  No. A group assigns each partition to exactly one member, so the partition count limits its parallelism. Here 900
  records/s arrive on 3 partitions, and one consumer processes 200 records/s. Two consumers process 400 records/s, and
  three process 600. The fourth, fifth and sixth get no partition and are idle. With 6 partitions, all six consumers
  work and the group keeps up.
start: warm
duration: 26s
settle: 0s
topics: { orders: { partitions: 3 } }
producers: { shop: { topic: orders, rate: 900/s, key: uniform(1000) } }
consumers: { billing: { topics: [orders], members: 1, process: 5ms, config: { max.poll.records: 50 } } }
variants:
  one: {}
  two: { consumers.billing.members: 2 }
  three: { consumers.billing.members: 3 }
  six: { consumers.billing.members: 6 }
  six-and-6-partitions: { consumers.billing.members: 6, topics.orders.partitions: 6 }
expect:
  - one: processed(billing) between 4500 and 5400
  - two: processed(billing) between 9000 and 10750
  - three: processed(billing) between 14000 and 15750
  - six: ["processed(billing) between 14000 and 15750", "count(assignment(billing/6)) == 0"]
  - six-and-6-partitions: processed(billing) > 21000
  - six: ["count(assignment(billing/4)) == 0", "count(assignment(billing/5)) == 0"]
  - six-and-6-partitions: unread(billing) < 500
show:
  - records processed: processed(billing)
ask:
  - question: >-
      Three consumers read three partitions and fall behind. You start three more. How much does the group process now?
    variant: six
    answers:
      - twice as much: processed(billing) > 21000
      - 50% more: processed(billing) between 17500 and 21000
      - the same as before: processed(billing) between 14000 and 15750
    overlooked: Only one member of a group consumes a partition, so three members get no partition.
    next: What must change so that the other three get work, and what does that mean for keys?
    next.answer: >-
      The topic needs at least six partitions. After you add partitions, many keys map to a different partition, so new
      records of a key can be processed before its older ones. The existing backlog stays in the old partitions.
