# The records that a member holds leave the backlog when their partition is deleted.
name: backlog of a deleted partition
seed: 3826
duration: 22s
settle: 15min
kafka: "4.0"
cluster: { brokers: 4, config: { unclean.leader.election.enable: false } }
topics:
  a: { partitions: 3, replication.factor: 3, config: { min.insync.replicas: 2 } }
  notes: { partitions: 2, preload: { records: 20, batch: 5 } }
producers:
  p1: { topic: a, rate: 400/s, config: { acks: all, enable.idempotence: true, batch.size: 1000, request.timeout.ms: 5000, delivery.timeout.ms: 20000 } }
  p2: { topic: a, rate: 100/s, config: { acks: 0, enable.idempotence: false, linger.ms: 0, request.timeout.ms: 5000, delivery.timeout.ms: 20000, retries: 5 } }
  author: { topic: notes, principal: staff }
consumers:
  g1: { topics: [a], members: 2, process: exp(2ms), commit: async, config: { auto.offset.reset: earliest, max.poll.interval.ms: 8000 } }
  g2: { topics: [a], members: 1, process: 1ms, commit: before, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, partition.assignment.strategy: roundrobin } }
  editor: { topics: [notes], members: 2, process.poll: 5ms, on.lost: 100ms, bootstrap: [broker 1], config: { auto.offset.reset: earliest } }
  browser: { assign: [notes-0], process: manual, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 0ms, send: author, records: 3 }
  - { resend: author, records: [0, 1] }
  - { at: 3961ms, delete_topic: a }
  - { at: 4452ms, create_topic: extra, partitions: 2 }
  - { at: 7295ms, send: author, records: 30, wait: false }
  - { flush: author }
  - { at: 16435ms, reassign: a-1, cancel: true }
