# yaml-language-server: $schema=../scenario.schema.json
name: On an idle topic, a follower serves each record half a second late
about: |
  The record reaches the follower with the old high watermark. The follower's next fetch waits for
  replica.fetch.wait.max.ms (500 ms), because a new high watermark alone does not complete it. A consumer without a
  matching rack reads from the leader.
duration: 30s
cluster:
  brokers: 3
  racks: [r1, r2, r3]
  config: { replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector, auto.leader.rebalance.enable: false }
topics:
  rk: { assignment: [[1, 2, 3]] }
producers:
  w: { topic: rk, rate: 50/min, count: 20, start: 2s, config: { acks: all, linger.ms: 0 } }
consumers:
  near2: { assign: [rk-0], commit: none, rack: r2, config: { client.rack: r2 } }
  near3: { assign: [rk-0], commit: none, rack: r3, config: { client.rack: r3 } }
  nowhere: { assign: [rk-0], commit: none, config: { client.rack: rX } }
  norack: { assign: [rk-0], commit: none }
expect:
  - end_to_end(near2, min) > 0.47s
  - end_to_end(near2, max) < 0.6s
  - end_to_end(near3, min) > 0.47s
  - end_to_end(near3, max) < 0.6s
  - end_to_end(nowhere, max) < 0.05s
  - end_to_end(norack, max) < 0.05s
  - delivered(near2) == 20
  - delivered(near3) == 20
  - reads_from(near2/1, rk-0) == 2
  - reads_from(near3/1, rk-0) == 3
  - reads_from(nowhere/1, rk-0) == 1
  - reads_from(norack/1, rk-0) == 1
