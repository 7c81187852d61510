# yaml-language-server: $schema=../scenario.schema.json
name: a clean-shutdown file hides that records were lost, the broker leads from the ELR and committed records are gone everywhere
about: |
  As elr-on.stop, but q0 and u0 on broker 2 lose everything from offset 10 while it is down and its clean-shutdown file stays. The controller cannot know:
  2 leads q0 from the ELR with 10 records, and B (committed) and C are cut off the others. u0 waits for 1 and is safe: 2 fetches again what it lost.
kafka: "4.3"
settle: 0s                                           # the end state as recorded
cluster:
  brokers: 4                                         # 4 holds no replica
  controllers: 1
  config: { auto.leader.rebalance.enable: false }    # a round of the 300 s task near the end would move leaders
  features: { eligible.leader.replicas.version: 1 }
  host: { start: 1.5s..7s }
topics:                                              # u: min ISR 1; q: min ISR 2; 1: unclean election allowed; x: unclean election by hand
  u0: { assignment: [[1, 2]] }
  u1: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } }
  ux: { assignment: [[1, 2]] }
  q0: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
  q1: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2, unclean.leader.election.enable: true } }
  qx: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } }
producers:                                           # several topics: in turn, so 60 records are 10 for each of six
  a: { topics: [u0, u1, ux, q0, q1, qx], config: { acks: all } }                        # batches A and B
  c: { topics: [u0, u1, ux, q0, q1, qx], config: { acks: 1, enable.idempotence: false } }
  d: { topics: [u0, u1, ux, q0], config: { acks: all, delivery.timeout.ms: 8000, request.timeout.ms: 5000 } }
  e: { topics: [u1, ux, q0, q1, qx], start: manual, config: { acks: 1, enable.idempotence: false } }
  f: { topics: [u0, u1, ux, q0, q1, qx], start: manual, config: { acks: all } }
timeline:
  - { send: a, records: 60 }
  - { id: left3, shutdown: broker 3 }                # the id marks the signal: the next entry starts only when the process has ended
  - wait: isr(q0-0) == [1, 2]
  - wait: fenced(broker 3)
  - expect:
      - elr(q0-0) == []                              # the ISR is still at min ISR: the high watermark may pass 3
  - { send: a, records: 60 }
  - { id: left2, shutdown: broker 2 }
  - wait: isr(q0-0) == [1]
  - wait: fenced(broker 2)
  - expect:
      - elr(q0-0) == [2]
      - isr(u0-0) == [1]
      - elr(u0-0) == []
  - { send: c, records: 60 }
  - { send: d, records: 40 }                         # q0 refuses: one in-sync replica, two wanted
  - { id: left1, shutdown: broker 1 }
  - wait: offline(q0-0)
  - wait: fenced(broker 1)
  - expect:
      - offline(u0-0)
      - isr(u0-0) == []
      - elr(u0-0) == [1]
      - last_known_leader(u0-0) == 1
      - isr(q0-0) == []
      - elr(q0-0) == [1, 2]
      - last_known_leader(q0-0) == 1
      - leader_epoch(q0-0) == 1
  - { lose_data: broker 2, partitions: [q0-0, u0-0], to: 10, marker: clean }
  - expect:
      - log_end(u0-0 on broker 1) == 40
      - log_end(u0-0 on broker 2) == 10
      - log_end(q0-0 on broker 1) == 30
      - log_end(q0-0 on broker 2) == 10
      - log_end(q0-0 on broker 3) == 10
  - { start: broker 3 }
  - wait: not fenced(broker 3)
  - expect:
      - leader(q1-0) == 3                            # unclean, in the batch that unfences 3, although the ELR names two others
      - isr(q1-0) == [3]
      - elr(q1-0) == []
      - offline(q0-0)
      - elr(q0-0) == [1, 2]
      - offline(qx-0)
  - wait: 2.5s
  - { elect: qx-0, type: unclean, gets: ok }         # by hand it works although the topic forbids it
  - { elect: q0-0, type: preferred, gets: PREFERRED_LEADER_NOT_AVAILABLE }
  - expect:
      - leader(qx-0) == 3
      - elr(qx-0) == []
      - offline(q0-0)
  - { start: broker 2 }
  - wait: leader(q0-0) == 2
  - expect:
      - isr(q0-0) == [2]                             # from the ELR, at the unfencing: the registration struck nobody
      - elr(q0-0) == [1]
      - leader(u1-0) == 2
      - isr(u1-0) == [2]
      - offline(u0-0)
      - elr(u0-0) == [1]
      - offline(ux-0)
  - wait: isr(q0-0) == [2, 3]
  - wait: isr(q1-0) == [2, 3]
  - wait: isr(qx-0) == [2, 3]
  - expect:
      - elr(q0-0) == []                              # at min ISR again
  - { elect: ux-0, type: unclean, gets: ok }
  - expect:
      - leader(ux-0) == 2
      - elr(ux-0) == []
  - { start: e }
  - { send: e, records: 25 }
  - { start: broker 1 }
  - wait: under_replicated() == 0
  - { start: f }
  - { send: f, records: 6 }
expect:
  - elapsed(left3, fenced(broker 3)) < 2.4s          # asks at once, 50 ms later, then every 2 s, until every other broker's heartbeat shows that it knows
  - elapsed(left2, fenced(broker 2)) < 2.4s
  - elapsed(left1, fenced(broker 1)) < 2.4s
  - acked(d) == 30
  - exceptions(d, TimeoutException) == 10
  - unclean_elections(q0-0) == 0
  - unclean_elections(u0-0) == 0
  - unclean_elections(q1-0) == 1
  - unclean_elections(u1-0) == 1
  - leader(u0-0) == 1
  - leader(u1-0) == 2
  - leader(q0-0) == 2
  - leader(q1-0) == 3
  - epochs(u0-0) == [[0, 0], [2, 40]]                # A, B, C, D | F
  - epochs(u1-0) == [[0, 0], [2, 20]]                # A, B | E, F
  - epochs(ux-0) == [[0, 0], [2, 20]]
  - epochs(q0-0) == [[0, 0], [2, 10]]                # A | E, F
  - epochs(q1-0) == [[0, 0], [2, 10]]                # A | E, F
  - epochs(qx-0) == [[0, 0], [2, 10]]
  - identical(u0-0)
  - identical(q0-0)
  - identical(q1-0)
  - lost(u0) == 0
  - lost(u1) == 20
  - lost(ux) == 20
  - lost(q0) == 20                                  # B and C
  - lost(q1) == 20
  - lost(qx) == 20
