# One of a broker's two disks fails for five seconds. Do its replicas return when the disk works again?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: disk failure, I/O error, offline log directory, JBOD, KIP-112, KIP-858, KafkaStorageException
name: A log directory stays offline until its broker restarts
about: |
  No. The first failed write takes the log directory offline, and the broker does not try it again until it restarts.
  It keeps serving its other directory. From Kafka 3.7 on (KIP-858), a KRaft broker reports the failure to the
  controller, which elects another leader for the partition. Kafka 3.6 did not support several directories in KRaft
  mode. Its controller never learns of the failure, so the partition is unavailable until the broker restarts.
start: warm
duration: 70s
settle: 0s
cluster: { disk: { dirs: 2 } }
topics:
  orders: { assignment: [[1, 2, 3], [1, 2, 3]] }
producers:
  shop: { topic: orders, rate: 20/s, partition: round_robin }
timeline:
  - { id: failure, at: 5s, fail_disk: broker 1, dir: 2, for: 5s }
  - { id: later, at: 45s, note: the disk has worked for 35 s }
  - { at: 46s, restart: broker 1 }
variants:
  kafka-3-6: { kafka: "3.6" }
  kafka-3-7: { kafka: "3.7" }
expect:
  - kafka-3-6: [leader(orders-1) == 1 at later, "gap(shop, orders-1) between 40s and 43s"]
  - kafka-3-7: ["elapsed(failure, leader(orders-1) == 2) < 300ms", under_replicated() == 1 at later]
  - leader(orders-0) == 1 at later
  - under_replicated() == 0
  - lost(shop) == 0
show:
  - time without writes to orders-1: gap(shop, orders-1)
plots: [availability]
ask:
  - question: A disk fails and works again after 5 s. What is the state of its replica 35 s later?
    until: failure
    variant: kafka-3-7
    answers:
      - it has rejoined the ISR: under_replicated() == 0 at later
      - it is still offline: under_replicated() == 1 at later
    overlooked: A broker never brings an offline log directory back while it runs.
    next: What happens if the failed directory is the one that holds the metadata log?
    next.answer: >-
      The whole broker halts, even if its other directories work. The controller fences it when its session expires and
      elects new leaders for all its partitions that have another in-sync replica.
