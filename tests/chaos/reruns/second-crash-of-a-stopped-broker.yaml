# The first crash loses acks=0 records. The second one only keeps the broker down.
name: second crash of a stopped broker
seed: 31000000154
duration: 34s
settle: 10min
cluster: { brokers: 3, network: { bandwidth: 20Mbit/s }, config: { connections.max.reauth.ms: 2000, security.inter.broker.protocol: SSL, unclean.leader.election.enable: false, broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 500, log.segment.bytes: 1048576 } }
topics:
  a: { partitions: 2, replication.factor: 1, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: a, rate: 100/s, key: uniform(20), config: { security.protocol: SASL_SSL, acks: 0, enable.idempotence: false, linger.ms: 0, batch.size: 1000, retries: 5 } }
consumers:
  g1: { topics: [a], members: 2, process: exp(2ms), commit: sync, config: { auto.offset.reset: earliest, max.poll.records: 20, partition.assignment.strategy: roundrobin } }
timeline:
  - { at: 1641ms, acl: topic a, principal: p1, deny: [all], for: 4313ms }
  - { at: 1979ms, acl: topic a, deny: [write], for: 528ms }
  - { at: 10259ms, crash: broker 3, for: 357ms }
  - { at: 12026ms, crash: coordinator of g1, for: 11s }
