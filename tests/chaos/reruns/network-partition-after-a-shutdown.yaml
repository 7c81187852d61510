# The shutdown ends the leadership. A network partition before the unclean election is no cause.
name: network partition after a shutdown
cluster: { brokers: 4, config: { unclean.leader.election.enable: true, broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 500, num.io.threads: 1, group.consumer.min.session.timeout.ms: 6000, group.consumer.min.heartbeat.interval.ms: 1000 } }
topics:
  a: { partitions: 2, replication.factor: 2, config: { min.insync.replicas: 1 } }
  out: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  p1: { client: librdkafka, topic: a, rate: 20/s, config: { acks: all, enable.idempotence: true, queue.buffering.max.messages: 300 } }
consumers:
  g1: { topics: [a], process: 0ms, commit: before, members: { 1: { start: 3ms, config: { group.protocol: consumer } }, 2: { start: 1107ms, config: { group.protocol: consumer } }, 3: { start: 5201ms, config: { group.protocol: consumer } } }, config: { auto.offset.reset: earliest, max.poll.records: 20 } }
pipelines:
  pipe: { from: [a], to: out, instances: 2, delivery: transactional, process: exp(2ms), consumer.config: { group.protocol: consumer, auto.offset.reset: earliest, group.remote.assignor: uniform } }
timeline:
  - { at: 14353ms, restart: all brokers, one_by_one: true, down: 1s, between: 100ms }
  - { at: 32510ms, partition: [[broker 1, broker 2, controller], [broker 3, broker 4]], for: 146ms }
