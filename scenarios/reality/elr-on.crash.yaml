# yaml-language-server: $schema=../scenario.schema.json
name: crashes strike a broker from every ELR at its registration, and only the last known leader saves what was committed
about: |
  3, 2, 1 crash in that order and return in that order. A crashed process has no clean-shutdown file: 2 may not lead q0 though it holds all committed records;
  1 is struck out too, but as the last known leader it is elected (counts as unclean, loses nothing). Unclean elections (q1, qx, u1, ux) lose B, C or D.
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
  e: { topics: [u1, ux, q1, qx], start: manual, config: { acks: 1, enable.idempotence: false } }
  f: { topics: [u0, u1, ux, q0, q1, qx], start: manual, config: { acks: all } }
timeline:
  - { send: a, records: 60 }
  - { id: dead3, crash: broker 3 }
  - wait: fenced(broker 3)
  - expect:
      - isr(q0-0) == [1, 2]
      - elr(q0-0) == []                              # the ISR is still at min ISR: the high watermark may pass 3
  - { send: a, records: 60 }
  - { id: dead2, crash: broker 2 }
  - wait: fenced(broker 2)
  - expect:
      - isr(u0-0) == [1]
      - elr(u0-0) == []
      - isr(q0-0) == [1]
      - elr(q0-0) == [2]
  - { send: c, records: 60 }
  - { send: d, records: 40 }                         # q0 refuses: one in-sync replica, two wanted
  - { id: dead1, crash: broker 1 }
  - wait: fenced(broker 1)
  - expect:
      - offline(u0-0)
      - isr(u0-0) == []
      - elr(u0-0) == [1]
      - last_known_leader(u0-0) == 1
      - offline(q0-0)
      - isr(q0-0) == []
      - elr(q0-0) == [1, 2]
      - last_known_leader(q0-0) == 1
      - leader_epoch(q0-0) == 1
      - log_end(u0-0 on broker 1) == 40
      - log_end(u0-0 on broker 2) == 20
      - log_end(q0-0 on broker 1) == 30
      - log_end(q0-0 on broker 2) == 20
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
      - isr(qx-0) == [3]
      - elr(qx-0) == []
      - offline(q0-0)
  - { start: broker 2 }
  - wait: isr(q1-0) == [2, 3]
  - wait: isr(qx-0) == [2, 3]
  - expect:
      - leader(u1-0) == 2
      - isr(u1-0) == [2]
      - offline(q0-0)
      - elr(q0-0) == [1]                             # 2 is struck out
      - offline(u0-0)
      - elr(u0-0) == [1]
      - offline(ux-0)
  - { elect: ux-0, type: unclean, gets: ok }
  - expect:
      - leader(ux-0) == 2
      - elr(ux-0) == []
  - { start: e }
  - { send: e, records: 20 }
  - { id: back1, start: broker 1 }
  - wait: under_replicated() == 0
  - { start: f }
  - { send: f, records: 6 }
expect:
  - elapsed(dead3, fenced(broker 3)) between 6.9s and 10.3s              # session 9 s - age of the last heartbeat (0 to 2 s) + check (0 to 1.125 s)
  - elapsed(dead2, fenced(broker 2)) between 6.9s and 10.3s
  - elapsed(dead1, fenced(broker 1)) between 6.9s and 10.3s
  - acked(d) == 30
  - exceptions(d, TimeoutException) == 10
  - elapsed(back1, elr(q0-0) == []) < elapsed(back1, leader(q0-0) == 1)  # struck at the registration, elected at the unfencing
  - unclean_elections(q0-0) == 1
  - unclean_elections(u0-0) == 1
  - leader(u0-0) == 1
  - leader(u1-0) == 2
  - leader(q0-0) == 1
  - leader(q1-0) == 3
  - epochs(u0-0) == [[0, 0], [2, 40]]                # A, B, C, D | F
  - epochs(u1-0) == [[0, 0], [2, 20]]                # A, B | E, F
  - epochs(ux-0) == [[0, 0], [2, 20]]
  - epochs(q0-0) == [[0, 0], [2, 30]]                # A, B, C | F
  - epochs(q1-0) == [[0, 0], [2, 10]]                # A | E, F
  - epochs(qx-0) == [[0, 0], [2, 10]]
  - identical(q0-0)
  - identical(q1-0)
  - identical(u1-0)
  - lost(u0) == 0
  - lost(u1) == 20
  - lost(ux) == 20
  - lost(q0) == 0
  - lost(q1) == 20
  - lost(qx) == 20
  # not said: an unclean leader stays marked as recovering until its next ISR change; brokerEpoch is the first offset of the registration batch
