# yaml-language-server: $schema=../scenario.schema.json
name: A broker that crashes together with the controller is fenced 9 s after the controller failover
about: |
  The new controller does not know the times of the last heartbeats, so it gives every broker a whole session.
duration: 45s
cluster: { brokers: 3, controllers: 3, config: { auto.leader.rebalance.enable: false } }
topics:
  t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  u: { assignment: [[2, 3, 1]], config: { min.insync.replicas: 2 } }
  v: { assignment: [[2, 3]], config: { min.insync.replicas: 2 } }
  w: { assignment: [[2, 3, 1]], config: { min.insync.replicas: 2 } }
  __consumer_offsets: { assignment: [[3, 2]] }
producers:
  p: { topic: t, rate: 20/s, value.size: 16B, config: { acks: all } }
  pu: { topic: u, rate: 10/s, value.size: 16B, config: { acks: all } }
  pv: { topic: v, rate: 10/s, value.size: 16B, config: { acks: all } }
  pw: { topic: w, rate: 10/s, value.size: 16B, config: { acks: 1, enable.idempotence: false } }
consumers:
  g: { topics: [t, u, v, w], config: { auto.offset.reset: earliest } }
timeline:
  - { id: kill, at: 10s..12s, crash: [controller, broker 1] }
expect:
  # Up to 0.5 s of the fetch timeout of 2 s has passed. Each split vote adds 1 to 2 s; the range allows for three.
  - elapsed(kill, controller() in [102, 103]) between 1.4s and 8.5s
  # real: 9.01 to 9.04 s
  - elapsed(kill, fenced(broker 1)) - elapsed(kill, controller() in [102, 103]) between 8.9s and 10.2s
  - gap(p) - elapsed(kill, fenced(broker 1)) between -0.1s and 2.4s   # a metadata refresh or a follower's backoff
  - gap(pu) - elapsed(kill, fenced(broker 1)) between -0.2s and 0.7s   # only a follower was lost
  - gap(pv) < 1s
  - gap(pw) < 1s
  - gap(g, w-0) > 10s   # acks=1 is acknowledged, but the high watermark does not advance
  - leader(t-0) == 2
  - leader_epoch(t-0) == 1
  - isr(t-0) == [2, 3] at 44s
  - controller_changes() == 1
  - rebalances(g) == 0
  - lost() == 0
  - duplicated() == 0
  - failed() == 0
