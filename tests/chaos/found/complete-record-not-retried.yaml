# The coordinator never retried a Complete record that it could not write for lack of in-sync replicas.
name: complete record below min.insync.replicas
seed: 14815
kafka: "3.3"
cluster: { brokers: 4, controllers: 4, combined: true, config: { unclean.leader.election.enable: false } }
topics:
  a: { partitions: 1, replication.factor: 1, config: { min.insync.replicas: 1 } }
  clicks: { partitions: 2 }
  totals: { partitions: 2 }
producers:
  clicker: { topic: clicks, rate: 10/s, key: uniform(8) }
consumers:
  g1: { topics: [a], members: 3, process: 1ms, commit: before, config: { auto.offset.reset: earliest } }
timeline:
  - { at: 2170ms, crash: coordinator of g1, for: 3s }
  - { at: 22511ms, cut: coordinator of g1, from: controller, for: 7s }
  - { at: 25143ms, crash: controller 3, for: 658ms }
  - { at: 25188ms, fail_disk: controller, for: 389ms }
pipelines:
  counter: { from: [clicks], to: totals, instances: 2, group: counting, delivery: exactly_once_v2, client: librdkafka, payload: json, headers: { trace: 20B }, principal: staff, config: { auto.offset.reset: earliest } }
