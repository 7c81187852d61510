# yaml-language-server: $schema=../scenario.schema.json
name: Two combined nodes do not survive the loss of the active controller
about: |
  A majority of two is two. With one node dead there is no controller, so no leader moves and no ISR shrinks,
  and acks=all stalls even with min.insync.replicas=1.
duration: 95s
cluster: { brokers: 2, controllers: 2, combined: true, config: { auto.leader.rebalance.enable: false }, host: { start: 5s..8s } }
topics:
  t: { assignment: [[1, 2]], config: { min.insync.replicas: 1 } }
  u: { assignment: [[2, 1]], config: { min.insync.replicas: 1 } }
  w: { assignment: [[2, 1]], config: { min.insync.replicas: 1 } }
  __consumer_offsets: { assignment: [[2, 1]] }
producers:
  p: { topic: t, rate: 12/s, value.size: 16B, config: { acks: all } }
  pu: { topic: u, rate: 12/s, value.size: 16B, config: { acks: all } }
  pw: { topic: w, rate: 5/s, value.size: 16B, config: { acks: 1, enable.idempotence: false } }
consumers:
  g: { topics: [t, u, w], config: { auto.offset.reset: earliest } }
timeline:
  - { id: kill, at: 10s, crash: broker 1 }
  - { id: stuck, at: 14s, note: one voter of two is left }
  - { after: kill, delay: 5s, create_topic: probe, partitions: 1, replication.factor: 1, gets: ok }
  - { id: back, at: 50s, start: broker 1 }
expect:
  - controller() == none from stuck to back
  - leader(t-0) == 1 from stuck to back
  - isr(u-0) == [1, 2] from stuck to back
  - acked(p) == 0 from stuck to back
  - acked(pu) == 0 from stuck to back
  - errors(pu, REQUEST_TIMED_OUT) > 0
  - gap(pw) < 1s
  - gap(g, w-0) > 40s
  - elapsed(back, controller() != none) between 1s and 16.5s   # process start, then an election
  - elapsed(back, fenced(broker 1)) - elapsed(back, controller() != none) between 8.9s and 10.3s   # the dead process gets a whole session
  - gap(pu) - elapsed(back, controller() != none) between 39.7s and 43s   # the shrink was waiting for a controller
  - gap(p) - elapsed(back, fenced(broker 1)) between 39.7s and 42.5s
  - leader(t-0) == 2
  - isr(t-0) == [1, 2]
  - lost() == 0
  - duplicated() == 0
  - failed() == 0
