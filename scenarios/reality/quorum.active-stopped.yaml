# yaml-language-server: $schema=../scenario.schema.json
name: After a clean shutdown of the active controller, the election needs no timeout
about: |
  The leader resigns and names its successors. The first successor asks for votes at once.
duration: 35s
cluster: { brokers: 3, controllers: 3, config: { auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  __consumer_offsets: { assignment: [[3, 2]] }
producers:
  p: { topic: t, rate: 20/s, value.size: 16B, config: { acks: all } }
consumers:
  g: { topics: [t], config: { auto.offset.reset: earliest } }
timeline:
  - { id: halt, at: 10s..12s, shutdown: controller }
  - { after: halt, delay: 0.1s, create_topic: probe, partitions: 1, replication.factor: 1, gets: ok }
expect:
  - elapsed(halt, controller() in [102, 103]) between 0s and 2s   # a few round trips
  - elapsed(halt, leader(probe-0) in [1, 2, 3]) between 0.1s and 3s
  - controller_changes() == 1
  - fenced(broker 1) never
  - fenced(broker 2) never
  - fenced(broker 3) never
  - elections(t-0) == 0
  - isr_shrinks(t-0) == 0
  - gap(p) < 1s
  - gap(g) < 1s after halt
  - errors(p) == 0
  - rebalances(g) == 0
  - lost() == 0
  - duplicated() == 0
  - failed() == 0
