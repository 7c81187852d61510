# A busy member of a share group polls a record that it fetched before a leader change.
name: chaos 31000004077
seed: 31000004077
start: warm
duration: 36s
settle: 10min
cluster: { brokers: 3, disk: { fsync: 20ms, writeback: 5s }, config: { unclean.leader.election.enable: false, num.io.threads: 1, queued.max.requests: 2, group.consumer.min.session.timeout.ms: 6000, group.consumer.min.heartbeat.interval.ms: 1000 } }
topics:
  a: { partitions: 2, replication.factor: 2, config: { min.insync.replicas: 1 } }
  b: { partitions: 3, replication.factor: 3, config: { min.insync.replicas: 2 } }
  out: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
  placed: { assignment: [[1]], schemas: { 2: add optional } }
producers:
  p1: { client: librdkafka, topic: b, rate: 40/s, key: uniform(20), config: { acks: 1, enable.idempotence: false, linger.ms: 20, message.timeout.ms: 6000, max.in.flight: 3 } }
  p2: { client: librdkafka, topic: a, rate: 100/s, key: uniform(20), config: { acks: all, enable.idempotence: true, queue.buffering.max.messages: 300 } }
  placer: { topic: placed, rate: 5/s, schema: 2 }
consumers:
  g1: { share: true, topics: [a], members: 3, process: 0ms, slow.records: { offsets: { a-0: [5, 60] }, times: 1, process: 20s }, commit: sync, config: { share.auto.offset.reset: earliest, share.acknowledgement.mode: implicit } }
  placement: { topics: [placed], schema: 2, config: { auto.offset.reset: earliest } }
pipelines:
  pipe: { from: [a], to: out, instances: 3, delivery: transactional, process: 0ms, consumer.config: { group.protocol: consumer, auto.offset.reset: earliest, max.poll.records: 20, max.poll.interval.ms: 8000 } }
timeline:
  - { at: 8591ms, fill_disk: broker 2, for: 21s }
  - { at: 9404ms, hold: Produce response, for: 760ms }
  - { at: 12185ms, crash: pipe/3, for: 4s }
  - { at: 17267ms, note: Nothing happens. }
  - { expect: elections() >= 0 }
  - { at: 26419ms, sleep: g1/3, for: 856ms }
  - { at: 26783ms, drop: WriteShareGroupState response, count: 1, for: 8s }
  - { at: 29374ms, drop: WriteShareGroupState request, count: 1, for: 50s }
  - { at: 30834ms, hold: JoinGroup response, for: 9s }
