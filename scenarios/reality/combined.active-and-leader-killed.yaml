# yaml-language-server: $schema=../scenario.schema.json
name: On combined nodes, one crash is a controller failover followed by a broker failover
about: |
  The two other nodes elect a controller, which starts the session of the crashed broker again. That broker is fenced
  after about 11 s instead of about 8.6 s.
duration: 45s
cluster: { brokers: 3, controllers: 3, combined: true, config: { auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  u: { assignment: [[3, 1, 2]], config: { min.insync.replicas: 2 } }
  w: { assignment: [[3, 1, 2]], config: { min.insync.replicas: 2 } }
  __consumer_offsets: { assignment: [[3, 2, 1]] }
producers:
  p: { topic: t, rate: 12/s, value.size: 16B, config: { acks: all } }
  pu: { topic: u, rate: 12/s, value.size: 16B, config: { acks: all } }
  pw: { topic: w, rate: 5/s, value.size: 16B, config: { acks: 1, enable.idempotence: false } }
consumers:
  g: { topics: [t, u, w], config: { auto.offset.reset: earliest } }
timeline:
  - { id: kill, at: 10s..12s, crash: broker 1 }
  - { after: kill, delay: 0.1s, create_topic: probe, partitions: 1, replication.factor: 1, gets: ok }
expect:
  # Up to 0.5 s of the fetch timeout of 2 s has passed. Each split vote adds 1 to 2 s; the range allows for three.
  - elapsed(kill, controller() in [2, 3]) between 1.4s and 8.5s
  - elapsed(kill, fenced(broker 1)) - elapsed(kill, controller() in [2, 3]) between 8.9s and 10.2s
  - gap(p) - elapsed(kill, fenced(broker 1)) between -0.1s and 2.4s
  - gap(pu) - elapsed(kill, fenced(broker 1)) between -0.2s and 0.7s
  - gap(pw) < 1s
  - leader(t-0) == 2
  - isr(t-0) == [2, 3] at 44s
  - controller_changes() == 1
  - rebalances(g) == 0
  - lost() == 0
  - duplicated() == 0
  - failed() == 0
