# Duplicates in the log are no redelivery, so they do not explain the produce latency.
name: produce latency beside duplicates
seed: 31000002978
duration: 26s
settle: 15min
kafka: "3.9"
cluster: { brokers: 3, zookeeper: 1, network: { between.racks: +5ms, clients: +10ms }, config: { unclean.leader.election.enable: false, log.segment.bytes: 2000000, zookeeper.session.timeout.ms: 6000 } }
topics:
  a: { partitions: 1, replication.factor: 2, config: { min.insync.replicas: 1 } }
  b: { partitions: 2, replication.factor: 2, config: { min.insync.replicas: 1 } }
producers:
  p1: { topic: b, rate: 400/s, config: { acks: 0, enable.idempotence: false, linger.ms: 100, buffer.memory: 40000, max.block.ms: 500 } }
  p2: { topic: a, rate: poisson(100/s), config: { acks: all, enable.idempotence: false, request.timeout.ms: 1000, delivery.timeout.ms: 6000, max.in.flight.requests.per.connection: 3, retries: 5, buffer.memory: 40000, max.block.ms: 500 } }
consumers:
  g1: { topics: [a], members: 3, process: 1ms, commit: before, config: { auto.offset.reset: earliest, partition.assignment.strategy: roundrobin } }
timeline:
  - { at: 100ms, add_broker: 4 }
  - { at: 1880ms, isolate: leader of a-0, except: clients, for: 5s }
  - { at: 5097ms, drop: LeaderAndIsr response, for: 12s }
