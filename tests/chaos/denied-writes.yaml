name: chaos 53
seed: 53
duration: 16s
settle: 10min
cluster: { host: { page.cache: 0B }, brokers: 4, racks: [a, b], network: { bandwidth: 20Mbit/s }, config: { security.inter.broker.protocol: SSL, unclean.leader.election.enable: false, broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 500, queued.max.requests: 2 } }
topics:
  a: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p1: { payload: log, topic: a, rate: 400/s, config: { security.protocol: SSL, compression.type: snappy, acks: 1, enable.idempotence: false } }
  p2: { payload: 20x, topic: a, rate: 400/s, config: { compression.type: lz4, acks: all, enable.idempotence: true, linger.ms: 100, retries: 5, buffer.memory: 40000, max.block.ms: 500 } }
consumers:
  g1: { topics: [a], members: 3, process: 1ms, commit: sync, config: { security.protocol: SSL, auto.offset.reset: earliest, max.poll.records: 20, partition.assignment.strategy: roundrobin } }
  g2: { topics: [a], members: 3, process: 1ms, commit: async, config: { auto.offset.reset: earliest, max.poll.records: 20, partition.assignment.strategy: roundrobin } }
timeline:
  - { at: 1149ms, acl: topic a, deny: [write], for: 764ms }
  - { at: 2603ms, crash: p1, for: 33s }
  - { at: 5226ms, add_partitions: a, to: 5 }
  - { at: 8952ms, elect: a-0, type: preferred }
  - { at: 11230ms, leave: g1/2 }
  - { at: 11723ms, shutdown: random follower of a-0, for: 12s }
expect:
  - lost(p2) == 0
