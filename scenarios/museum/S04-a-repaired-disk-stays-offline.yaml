# One of a broker's two disks fails for five seconds. Do its replicas return when the disk works again?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: disk failure, I/O error, offline log directory, JBOD, KIP-112, KIP-858, KafkaStorageException
name: A log directory stays offline until its broker restarts
about: |
  No. The first failed write takes the log directory offline. The broker reports this to the controller, which elects
  another leader for the partition in that directory. The broker keeps serving its other directory. It does not try the
  failed one again, so the partition stays under-replicated until the broker restarts.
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
expect:
  - elapsed(failure, leader(orders-1) == 2) < 300ms
  - leader(orders-0) == 1 at later
  - under_replicated() == 1 at later
  - under_replicated() == 0
  - lost(shop) == 0
ask:
  - question: A disk fails and works again after 5 s. What is the state of its replica 35 s later?
    until: failure
    answers:
      - it has rejoined the ISR: under_replicated() == 0 at later
      - it is still offline: under_replicated() == 1 at later
    overlooked: A broker never brings an offline log directory back while it runs.
    next: What happens if the failed directory is the one that holds the metadata log?
