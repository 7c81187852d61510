# What happens when a broker's disk is full? Does the broker become read-only?
# yaml-language-server: $schema=../scenario.schema.json
# keywords: disk full, no space left on device, offline log directory, KafkaStorageException, JBOD, log.dirs
# keywords: disk failure, broker shuts down, out of disk space
name: A broker halts at the next append when its only disk is full
about: |
  There is no read-only mode. The append that fails takes the log directory offline, and a broker with no log directory
  left halts as if it had been killed. Its partitions are unavailable for 7 to 10 s, until its session expires
  (broker.session.timeout.ms) and other replicas become leaders. With two directories in log.dirs (JBOD), the broker
  keeps running and reports the failure to the controller. Only the partitions in the full directory get a new leader,
  and that takes milliseconds.
start: warm
duration: 40s
topics:
  orders: { assignment: [[1, 2, 3], [1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 200/s, partition: round_robin, config: { acks: all } }
timeline:
  - { id: full, at: 10s, fill_disk: broker 1, dir: orders-0 }
  - { id: later, at: 35s, note: the disk is still full }
variants:
  one-directory: {}
  two-directories: { cluster.disk.dirs: 2, timeline.full.dir: 2 }
expect:
  - one-directory: [not alive(broker 1) at later, "elapsed(full, leader(orders-1) == 2) between 6.9s and 10.3s", gap(checkout) between 7s and 14s]
  - two-directories: [alive(broker 1) at later, leader(orders-0) == 1 at later, "elapsed(full, leader(orders-1) == 2) < 300ms", gap(checkout) < 1s]
  - under_replicated() > 0 at later
  - lost() == 0
plots: [availability]
ask:
  - question: The only disk of a partition leader is full. What does that broker do?
    until: full
    variant: one-directory
    answers:
      - it halts, and clients must use other brokers: not alive(broker 1) at later
      - it becomes read-only, and clients can still fetch: alive(broker 1) at later
    overlooked: Kafka has no read-only mode. A broker halts when all of its log directories are offline.
    next: What changes if the broker has a second disk?
    next.answer: >-
      The broker keeps running and takes only the full log directory offline. It reports the failure to the controller,
      which elects new leaders for the affected partitions, here within milliseconds. The broker still halts if that
      directory holds its metadata log.
