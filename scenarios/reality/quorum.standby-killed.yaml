# yaml-language-server: $schema=../scenario.schema.json
name: The crash of a standby controller has no effect
about: |
  Two of three voters are a majority, so the quorum still commits metadata.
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
  - { id: kill, at: 10s..12s, crash: controller 102, for: 5s }
  - { after: kill, delay: 0.1s, create_topic: probe, partitions: 1, replication.factor: 1, gets: ok }
expect:
  - controller() == 101 always
  - controller_changes() == 0
  - elapsed(kill, leader(probe-0) in [1, 2, 3]) between 0.1s and 1s
  - fenced(broker 1) never
  - fenced(broker 2) never
  - fenced(broker 3) never
  - elections(t-0) == 0
  - isr_shrinks(t-0) == 0
  - gap(p) < 1s
  - gap(g) < 1s after kill
  - errors(p) == 0
  - rebalances(g) == 0
  - lost() == 0
  - duplicated() == 0
  - failed() == 0
