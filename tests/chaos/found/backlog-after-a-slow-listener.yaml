# The backlog grows when a rebalance listener returns, because the next owner starts at the committed offset.
name: backlog after a slow listener
seed: 2681
duration: 44s
settle: 10min
kafka: "3.3"
cluster: { brokers: 3, racks: [a, b], disk: { fsync: 20ms, writeback: 5s }, config: { unclean.leader.election.enable: false, replica.lag.time.max.ms: 6000, log.segment.bytes: 2000000, num.io.threads: 1 } }
topics:
  a: { partitions: 3, replication.factor: 2, config: { min.insync.replicas: 1 } }
  out: { partitions: 2, replication.factor: 3, config: { min.insync.replicas: 2 } }
producers:
  p1: { topic: a, rate: 100/s, config: { acks: all, enable.idempotence: false, linger.ms: 0, max.in.flight.requests.per.connection: 1, retries: 5 } }
consumers:
  g1: { client: librdkafka, topics: [a], process: 1ms, commit: before, members: 3, config: { auto.offset.reset: earliest, queued.min.messages: 50 } }
  g2: { client: librdkafka, topics: [a], process: 0ms, commit: before, on.revoked: 300ms, members: 2, config: { auto.offset.reset: earliest, session.timeout.ms: 6000, heartbeat.interval.ms: 1000, max.poll.interval.ms: 8000, queued.min.messages: 50 } }
timeline:
  - { at: 14102ms, hold: ShareFetch response, count: 1, for: 300ms }
  - { at: 20787ms, crash: followers of a-0, for: 3s }
  - { at: 28449ms, freeze: g2/1, for: 50s }
  - { at: 36370ms, join: g2 }
expect:
  - lost(p1) == 0
