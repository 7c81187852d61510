# Why not a million partitions?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: too many partitions, partition limit, partitions per broker, cost of partitions, slow failover, slow startup
# keywords: controller load time, log loading, KRaft or ZooKeeper scalability, KIP-500
name: Each partition adds time to a failover and to the start of a broker
about: |
  Each replica is a log with its own files, leader and ISR. Broker 1, which is also the controller, crashes and starts
  again. In ZooKeeper mode, the new controller first reads the state of every partition, which would take over two
  minutes for a million. A KRaft standby has that state in memory. The brokers' work remains in both modes: they apply a
  change to each partition of the failed broker, and that broker loads every log before it serves requests. The times of
  the brokers were measured on a small machine with up to 3,000 partitions. The controller's time is a published figure.
kafka: "3.9"
settle: 0s
cluster: { config: { num.recovery.threads.per.data.dir: 2 } }   # the default from Kafka 4.0 on
topics:
  orders: { assignment: [[1, 2, 3]] }
  audit: { partitions: 30 }
timeline:
  - { id: kill, at: 2s, crash: broker 1 }
  - { id: elected, wait: controller_changes() == 1 }
  - wait: leader(orders-0) == 2
  - wait: 3s
  - { id: back, start: broker 1 }
  - wait: under_replicated() == 0
variants:
  kraft-30: { cluster.controllers: 3, cluster.combined: true }
  kraft-3000: { cluster.controllers: 3, cluster.combined: true, topics.audit.partitions: 3000 }
  zookeeper-30: { cluster.zookeeper: 3 }
  zookeeper-3000: { cluster.zookeeper: 3, topics.audit.partitions: 3000 }
expect:
  - kraft-30: ["elapsed(elected, controller_ready()) == 0s", "elapsed(back, under_replicated() == 0) < 6.5s"]
  - kraft-3000:
      - elapsed(elected, controller_ready()) == 0s
      - dead(audit) - unnoticed(audit) between 1.5s and 2.1s
      - elapsed(back, under_replicated() == 0) between 25s and 32s
  - zookeeper-30: ["elapsed(elected, controller_ready()) < 0.35s", "elapsed(back, under_replicated() == 0) < 6.5s"]
  - zookeeper-3000:
      - elapsed(elected, controller_ready()) between 0.7s and 0.75s
      - elapsed(back, under_replicated() == 0) between 25s and 32s
show:
  - load time of the new controller: elapsed(elected, controller_ready())
  - time for the brokers to apply the failover: dead(audit) - unnoticed(audit)
  - time from the start to a full ISR: elapsed(back, under_replicated() == 0)
ask:
  - question: A KRaft broker with 30 small partitions is back in all ISRs 5 s after its start. How long does it take with 3,000?
    until: back
    variant: kraft-3000
    answers:
      - about as long, because KRaft has no limit on partitions: elapsed(back, under_replicated() == 0) < 8s
      - about half a minute: elapsed(back, under_replicated() == 0) between 20s and 40s
    overlooked: A broker loads every log before it serves requests, in both modes.
    next: How does num.recovery.threads.per.data.dir change this time?
    next.answer: >-
      The broker loads that many logs in parallel in each log directory, so more threads shorten the start. In this
      simulation, 8 threads instead of 2 reduce the time to about 11 s. On real machines, the disk and CPU limit the
      gain.
