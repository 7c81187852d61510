# yaml-language-server: $schema=../scenario.schema.json
name: Two of three combined nodes crash, and the third acknowledges only acks=1 writes
about: |
  The remaining node has no majority, so it can neither become a partition leader nor shrink an ISR. A node that returns
  votes at once. The new controller starts the session of its previous process again, so its broker registers 9 s later.
duration: 95s
cluster: { brokers: 3, controllers: 3, combined: true, config: { auto.leader.rebalance.enable: false }, host: { start: 5s..8s } }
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
  - { id: kill, at: 10s, crash: [broker 1, broker 2] }
  - { id: stuck, at: 11s, note: one voter of three is left }
  - { after: kill, delay: 5s, create_topic: probe, partitions: 1, replication.factor: 1, gets: ok }
  - { id: back, at: 50s, start: broker 1 }
expect:
  - controller() == none from stuck to back
  - leader(t-0) == 1 from stuck to back
  - isr(u-0) == [1, 2, 3] from stuck to back
  - acked(p) == 0 from stuck to back
  - acked(pu) == 0 from stuck to back
  - gap(pw) < 1s
  - gap(g, w-0) > 40s
  - errors(pu, REQUEST_TIMED_OUT) > 0
  - elapsed(back, controller() != none) between 1s and 16.5s   # process start, then an election
  - elapsed(back, fenced(broker 1)) - elapsed(back, controller() != none) between 8.9s and 10.3s   # the dead process gets a whole session
  - elapsed(back, fenced(broker 2)) - elapsed(back, controller() != none) between 8.9s and 10.3s
  - gap(pu) - elapsed(back, controller() != none) between 39.7s and 48s   # the restarted follower fetches before it is registered
  - gap(p) - elapsed(back, fenced(broker 1)) between 39.7s and 47s   # registration, unfencing, ISR of two
  - leader(t-0) == 3
  - isr(t-0) == [1, 3] at 94s
  - lost() == 0
  - duplicated() == 0
  - failed() == 0
