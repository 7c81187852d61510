# Why not a million partitions?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: too many partitions, partition limit, partitions per broker, cost of partitions, slow failover, slow startup
# keywords: controller load time, log loading, KRaft or ZooKeeper scalability, KIP-500
name: Each partition adds time to a failover and to the start of a broker
about: |
  Each replica is a log with its own files, leader and ISR. When a broker fails, the other brokers apply a change to
  every partition that it had. When it starts again, it loads every log before it serves requests. In ZooKeeper mode, a
  new controller must also read the state of all partitions first. KRaft removes that step, but not the work of the
  brokers. These times grow in proportion to the partitions. They were measured on a small machine with 3,000 partitions.
settle: 0s
topics:
  orders: { assignment: [[1, 2, 3]] }
  others: { partitions: 30 }
producers:
  shop: { topic: orders, rate: 5/s }
timeline:
  - { id: kill, at: 2s, crash: broker 1 }
  - wait: leader(orders-0) == 2
  - wait: 5s
  - { id: back, start: broker 1 }
  - wait: under_replicated() == 0
variants:
  kraft-30: {}
  kraft-3000: { topics.others.partitions: 3000 }
  zookeeper-30: { kafka: "3.9", cluster.zookeeper: 3 }
  zookeeper-3000: { kafka: "3.9", cluster.zookeeper: 3, topics.others.partitions: 3000 }
expect:
  - kraft-30: ["dead(orders) - unnoticed(orders) < 0.1s", "elapsed(back, under_replicated() == 0) < 6s"]
  - kraft-3000: ["dead(orders) - unnoticed(orders) between 1.7s and 2s", "elapsed(back, under_replicated() == 0) between 25s and 32s"]
  - zookeeper-30: elapsed(back, under_replicated() == 0) < 8s
  - zookeeper-3000: elapsed(back, under_replicated() == 0) between 45s and 60s
  - lost(shop) == 0
show:
  - time without a leader: dead(orders)
  - time from the start to a full ISR: elapsed(back, under_replicated() == 0)
ask:
  - question: A KRaft broker with 30 small partitions is back in all ISRs 4 s after its start. How long does it take with 3,000?
    until: back
    variant: kraft-3000
    answers:
      - about as long, because KRaft has no limit on partitions: elapsed(back, under_replicated() == 0) < 8s
      - about half a minute: elapsed(back, under_replicated() == 0) between 20s and 40s
    overlooked: A broker loads every log before it serves requests, in both modes.
    next: How does num.recovery.threads.per.data.dir change this time?
