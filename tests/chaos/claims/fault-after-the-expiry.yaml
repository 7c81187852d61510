# A batch of p2 expires while its request is in flight. The network partition at 27 s comes later, and is no cause.
name: chaos 8
seed: 8
duration: 35s
settle: 15min
kafka: "2.1"
cluster: { brokers: 4, zookeeper: 3, disk: { fsync: 20ms, writeback: 5s }, config: { unclean.leader.election.enable: false, log.segment.bytes: 1048576, queued.max.requests: 2, zookeeper.session.timeout.ms: 6000 } }
topics:
  a: { partitions: 3, replication.factor: 3, config: { min.insync.replicas: 3 } }
  notes: { partitions: 2, preload: { records: 20, batch: 5 } }
producers:
  p1: { topic: a, rate: 20/s, config: { acks: all, enable.idempotence: true, batch.size: 1000, max.in.flight.requests.per.connection: 3, retries: 1 } }
  p2: { topic: a, rate: 400/s, config: { acks: all, enable.idempotence: true, batch.size: 1000, request.timeout.ms: 1000, delivery.timeout.ms: 6000, max.in.flight.requests.per.connection: 3, retries: 5 } }
  author: { topic: notes, bootstrap: [broker 1] }
timeline:
  - { at: 100ms, add_broker: 5 }
  - { at: 7598ms, shutdown: editor, for: 5s }
  - { reset_offsets: editor, to: beginning }
  - { at: 9714ms, shutdown: editor, for: 5s }
  - { delete_group: editor }
  - { at: 10396ms, pause: editor/1 }
  - { wait: 300ms }
  - { resume: editor/1 }
  - { at: 11119ms, partition: [[broker 1, broker 3, zookeeper], [broker 2, broker 4, clients]], for: 6s }
  - { at: 13161ms, isolate: random broker, except: clients, for: 8s }
  - { at: 14432ms, crash: zookeeper, for: 32s }
  - { at: 20477ms, crash: random follower of a-1, for: 2s }
  - { at: 27052ms, partition: [[broker 1, broker 2, broker 3, clients], [broker 2, broker 4, zookeeper]], for: 821ms }
  - { at: 32218ms, crash: controller, for: 9s }
  - { at: 34247ms, note: Nothing happens. }
  - { expect: elections() >= 0 }
  - { at: 34296ms, add_partitions: a, to: 6 }
consumers:
  editor: { topics: [notes], members: 2, poll.every: 300ms, process.poll: 5ms, bootstrap: [broker 1], config: { auto.offset.reset: earliest } }
  browser: { assign: [notes-0], process: manual, config: { auto.offset.reset: earliest } }
