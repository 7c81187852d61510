# yaml-language-server: $schema=../scenario.schema.json
name: The active controller crashes, and producers and consumers are not affected
about: |
  The standby controllers wait for their fetch timeout, although their connections were reset. Then they elect a new
  leader. Records do not pass through a controller, so only a request that changes metadata waits.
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
  - { id: kill, at: 10s..12s, crash: controller }
  - { after: kill, delay: 0.1s, create_topic: probe, partitions: 1, replication.factor: 1, gets: ok }
expect:
  # Up to 0.5 s of the fetch timeout of 2 s has passed. Each split vote adds 1 to 2 s; the range allows for three.
  - elapsed(kill, controller() in [102, 103]) between 1.4s and 8.5s
  # the broker has to find the new leader first
  - elapsed(kill, leader(probe-0) in [1, 2, 3]) - elapsed(kill, controller() in [102, 103]) between 0s and 2.5s
  - controller_changes() == 1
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
